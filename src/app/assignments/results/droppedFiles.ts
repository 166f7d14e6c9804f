/** A file that the teacher chose or dropped. */
export interface ChosenFile {
  /** The name, or the path within a folder. */
  readonly name: string
  /** Rejects if the browser cannot read the file. */
  open(): Promise<File>
}

export const toChosenFile = (file: File): ChosenFile => ({
  name: file.webkitRelativePath || file.name,
  open: async () => file,
})

/** Lists the dropped files, including those in folders. Call it during the event, after which the items are gone. */
export async function listDroppedFiles({ items }: DataTransfer): Promise<ChosenFile[]> {
  const lists = [...items].map(async (item) => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()]
    return entry?.isDirectory ? listFilesOfEntry(entry) : file ? [toChosenFile(file)] : []
  })
  return (await Promise.all(lists)).flat()
}

async function listFilesOfEntry(entry: FileSystemEntry): Promise<ChosenFile[]> {
  const name = entry.fullPath.slice(1)
  if (entry.isFile)
    return [
      { name, open: () => new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)) },
    ]
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  const readBatch = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
  const children: FileSystemEntry[] = []
  try {
    // Chromium returns at most 100 entries at a time.
    for (let batch = await readBatch(); batch.length > 0; batch = await readBatch()) children.push(...batch)
  } catch (error) {
    return [{ name, open: () => Promise.reject(error) }]
  }
  return (await Promise.all(children.map(listFilesOfEntry))).flat()
}
