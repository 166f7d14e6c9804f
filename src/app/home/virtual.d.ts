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

declare module 'virtual:lesson-slides' {
  /** Texts such as "Lecture 1, slides 15–28", by a scenario's name or by a page's path, such as `chord/directory`. */
  const slides: Readonly<Record<string, string>>
  export default slides
}

declare module 'virtual:key-steps-of-stops' {
  /** The key steps that the built-in lectures take from scenario files, by the scenario's name. Not validated. */
  const keySteps: Readonly<Record<string, unknown>>
  export default keySteps
}

declare module 'virtual:topic-pictures' {
  /** Loads the thumbnails of a topic's main lessons, by topic ID. */
  const loaders: Readonly<Record<string, () => Promise<{ default: import('./thumbnailData.ts').ThumbnailsByPath }>>>
  export default loaders
}
