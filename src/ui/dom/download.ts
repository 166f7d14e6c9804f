/** Makes the browser save `content` as a file. */
export function downloadFile(name: string, type: string, ...content: readonly BlobPart[]): void {
  const url = URL.createObjectURL(new Blob([...content], { type }))
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // The download starts asynchronously, so the URL must stay valid for a moment.
  setTimeout(() => URL.revokeObjectURL(url), 1000)
}
