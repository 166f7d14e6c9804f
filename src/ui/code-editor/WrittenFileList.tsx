import { fromBase64 } from '@exodus/bytes/base64.js'
import { Download } from 'lucide-react'
import { useState } from 'react'
import { WRITTEN_FILE_LIMITS, type WrittenFile } from '../../engine/scenario/writtenFiles.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { Button } from '../controls/Button.tsx'
import { downloadFile } from '../dom/download.ts'
import styles from './WrittenFileList.module.css'

/** Longer text would make the page slow to draw. */
const MAX_SHOWN_CHARACTERS = 20_000

interface WrittenFileListProps {
  readonly files: readonly WrittenFile[]
  readonly omittedCount?: number
}

/** Lists the files that a program has written. The user can view and download each of them. */
export function WrittenFileList({ files, omittedCount = 0 }: WrittenFileListProps) {
  return (
    <ul className={styles.list} aria-label="Output files">
      {files.map((file, index) => (
        <WrittenFileItem key={`${index} ${file.name}`} file={file} startsOpen={files.length === 1} />
      ))}
      {omittedCount > 0 && (
        <li className={styles.note}>
          The program wrote {formatCountWithSeparators(omittedCount, 'more file')}. To get all files, run it on the
          command line.
        </li>
      )}
    </ul>
  )
}

function download({ name, text, base64 = '' }: WrittenFile): void {
  const content = text ?? fromBase64(base64)
  // With a text type, browsers add .txt to a name such as part-00000.
  downloadFile(name.slice(name.lastIndexOf('/') + 1), 'application/octet-stream', content)
}

function describeHiddenContent({ text, base64 }: WrittenFile): string | undefined {
  if (base64 !== undefined) return 'This file is not UTF-8 text. Download it to open it.'
  if (text === undefined)
    return `The page keeps only ${WRITTEN_FILE_LIMITS.bytes / 1e6} MB of files. To get this file, run the program on the command line.`
  if (text === '') return 'This file is empty.'
  return text.length > MAX_SHOWN_CHARACTERS
    ? 'Only the beginning is shown. Download the file to see all of it.'
    : undefined
}

function WrittenFileItem({ file, startsOpen }: { file: WrittenFile; startsOpen: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen)
  const { name, bytes, text, base64 } = file
  const note = describeHiddenContent(file)
  return (
    <li className={styles.file}>
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <code>{name}</code> <span className={styles.note}>{formatCountWithSeparators(bytes, 'byte')}</span>
        </summary>
        {isOpen && text && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: long text scrolls, and a keyboard user must reach it
          <pre tabIndex={0} role="log" aria-live="off" aria-label={`Text of ${name}`}>
            {text.slice(0, MAX_SHOWN_CHARACTERS)}
          </pre>
        )}
        {note && <p className={styles.note}>{note}</p>}
      </details>
      {(text ?? base64) !== undefined && (
        <Button weight="quiet" aria-label={`Download ${name}`} title="Download" onClick={() => download(file)}>
          <Download size={15} />
        </Button>
      )}
    </li>
  )
}
