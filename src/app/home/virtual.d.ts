declare module 'virtual:home-pictures' {
  const pictures: import('./pictures.ts').HomePictures
  export default pictures
}

declare module 'virtual:lecture-pictures' {
  const pictures: Readonly<Record<string, import('./pictures.ts').StopPicture>>
  export default pictures
}
