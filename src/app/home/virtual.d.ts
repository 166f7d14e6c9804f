declare module 'virtual:home-pictures' {
  const pictures: import('./thumbnailData.ts').HomeThumbnails
  export default pictures
}

declare module 'virtual:lecture-pictures' {
  const pictures: import('./thumbnailData.ts').ThumbnailsByPath
  export default pictures
}

declare module 'virtual:lecture-outlines' {
  const outlines: readonly import('./thumbnailData.ts').LectureOutline[]
  export default outlines
}
