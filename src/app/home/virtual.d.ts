declare module 'virtual:home-pictures' {
  const pictures: import('./thumbnailData.ts').HomeThumbnails
  export default pictures
}

declare module 'virtual:lecture-pictures' {
  const pictures: Readonly<Record<string, import('./thumbnailData.ts').LectureItemThumbnail>>
  export default pictures
}

declare module 'virtual:lecture-outlines' {
  const outlines: readonly import('./thumbnailData.ts').LectureOutline[]
  export default outlines
}
