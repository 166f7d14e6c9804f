/** Makes the browser save `content` as a file. */
export function download(name: string, type: string, ...content: readonly BlobPart[]): void {
  const address = URL.createObjectURL(new Blob([...content], { type }))
  const link = document.createElement('a')
  link.href = address
  link.download = name
  link.click()
  // The download starts asynchronously, so the URL must stay valid for a moment.
  setTimeout(() => URL.revokeObjectURL(address), 1000)
}
