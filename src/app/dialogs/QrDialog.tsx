import { useEffect, useState } from 'react'
import { Button } from '../../ui/controls/Button.tsx'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { getCurrentLink } from '../routing/links.ts'
import { Dialog } from './Dialog.tsx'
import { useDialogs } from './dialogStore.ts'
import { explainQrUnavailable, QrCode } from './QrCode.tsx'
import styles from './QrDialog.module.css'

/** Shows a QR code that opens the current step on the audience's phones. */
export function QrDialog() {
  const { close, show } = useDialogs.getState()
  const [link] = useState(getCurrentLink)
  // R opens the dialog, so R also closes it. The keys of a presentation remote close it too, because a remote has no
  // Esc key.
  useEffect(() => {
    const end = (event: KeyboardEvent) => {
      if (!['r', 'PageDown', 'PageUp', '.'].includes(event.key)) return
      event.preventDefault()
      close()
    }
    return listenToWindow({ keydown: end })
  }, [close])
  return (
    <Dialog title="QR code for this step">
      <div className={styles.content}>
        <QrCode link={link} className={styles.code}>
          <p>Scan the code to open this step on your phone and continue on your own.</p>
        </QrCode>
        {explainQrUnavailable(link) !== undefined && (
          <>
            <p>You can also export the run as a single HTML file and share that.</p>
            <Button onClick={() => show('take-along')}>Export…</Button>
          </>
        )}
      </div>
    </Dialog>
  )
}
