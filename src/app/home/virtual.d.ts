declare module 'virtual:home-pictures' {
  const pictures: import('./pictures.ts').HomeThumbnails
  export default pictures
}

declare module 'virtual:lecture-pictures' {
  const pictures: Readonly<Record<string, import('./pictures.ts').StopThumbnail>>
  export default pictures
}
