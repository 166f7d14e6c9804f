import { Button } from '../../../ui/controls/Button.tsx'
import { downloadFile } from '../../../ui/dom/download.ts'
import styles from './panes.module.css'

/** Longer text would make every step slow to draw. */
const MAX_SHOWN_CHARACTERS = 20_000

/** Shows the text that a Python program has printed. */
export function PrintedOutput({ text }: { text: string }) {
  const isLong = text.length > MAX_SHOWN_CHARACTERS
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long output scrolls, and a keyboard user must reach it */}
      <pre className={styles.output} tabIndex={0} role="log" aria-live="off" aria-label="Printed output">
        {isLong ? `${text.slice(0, MAX_SHOWN_CHARACTERS)}\n…` : text}
      </pre>
      {isLong && (
        <Button onClick={() => downloadFile('output.txt', 'text/plain', text)}>Download the whole output</Button>
      )}
    </>
  )
}
