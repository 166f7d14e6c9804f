import { useEffect, useState } from 'react'
import { mainView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { getCurrentLink, IS_OPENED_FROM_DISK } from '../routing/currentLink.ts'
import { prepareFileOfCurrentView } from '../routing/shareLinks.ts'
import { Dialog } from './Dialog.tsx'
import { useDialogs } from './dialogStore.ts'
import { explainWhyNoQrCode, formatReadableUrl, QrCode } from './QrCode.tsx'
import styles from './QrDialog.module.css'

/** Shows a QR code that opens the current step on the audience's phones. */
export function QrDialog() {
  const { close } = useDialogs.getState()
  const [link] = useState(getCurrentLink)
  const hasCode = explainWhyNoQrCode(link) === undefined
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
    <Dialog title="QR code for this step" className={hasCode ? styles.wide : undefined}>
      <div className={styles.content}>
        <QrCode link={link} className={styles.code}>
          {link !== undefined && <QrCaption link={link} />}
        </QrCode>
        {IS_OPENED_FROM_DISK && link !== undefined ? (
          <Button onClick={() => void downloadFileOfView()}>Download the file</Button>
        ) : (
          !hasCode && <OfferOfFile />
        )}
      </div>
    </Dialog>
  )
}

function OfferOfFile() {
  const { page } = mainView.getState()
  return page?.kind === 'lecture' || page?.kind === 'section' ? (
    <Button onClick={() => void downloadFileOfView()}>Download the file</Button>
  ) : (
    <>
      <p>You can also export the run as a single HTML file and share that.</p>
      <Button onClick={() => useDialogs.getState().show('take-along')}>Export…</Button>
    </>
  )
}

async function downloadFileOfView(): Promise<void> {
  useDialogs.getState().close()
  const { page } = mainView.getState()
  if (page?.kind !== 'lecture' && page?.kind !== 'section') return prepareFileOfCurrentView('this view')()
  await (await import('../lecture/routing/lectureLink.ts')).downloadLectureAsHtml(page.lecture)
}

/** The URL in large type, for students who have a laptop and cannot scan the code. */
function QrCaption({ link }: { link: string }) {
  const { text, isComplete } = formatReadableUrl(link)
  return (
    <div>
      <p>
        {isComplete
          ? 'Scan the code or type this URL to open this step and continue on your own.'
          : 'Scan the code to open this step and continue on your own. Its full URL is too long to type. The site is at:'}
      </p>
      <p className={styles.url} translate="no" data-testid="readable-url">
        {text.split(/(?<=\/)/).map((part, i) => (
          <span key={i}>{part}</span>
        ))}
      </p>
    </div>
  )
}
