import { CircleX, Info, X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { filterByKind } from '../../engine/text/collections.ts'
import { type Notice, useNotices } from '../../store/notices.ts'
import { usePreferences } from '../../store/preferences.ts'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './NoticeList.module.css'

/** A notice shows at most this many lines, followed by "… and N more". Nobody fixes more errors than that at once. */
const MAX_LINES = 12
/**
 * An informational notice without a button disappears after this time. Other notices stay until the user dismisses
 * them.
 */
const AUTO_DISMISS_ms = 6000

/**
 * Shows error and information notices. Mount this component between the header and the page, because on a phone the
 * notices appear there.
 *
 * Both `aria-live` regions are always mounted, because screen readers announce only additions to an existing region.
 *
 * @param onlyErrors hides the informational notices.
 */
export function NoticeList({ onlyErrors = false }: { onlyErrors?: boolean }) {
  const notices = useNotices(({ notices }) => notices)
  const ofKind = (kind: Notice['kind']) =>
    filterByKind(notices, kind)
      .map((notice) => <NoticeCard key={notice.id} notice={notice} />)
      // Put the newest notice on top, where it is never scrolled out of view.
      .reverse()
  return (
    <section className={styles.notices} aria-label="Notices">
      <div aria-live="assertive" aria-relevant="additions">
        {ofKind('error')}
      </div>
      <div aria-live="polite" aria-relevant="additions">
        {!onlyErrors && ofKind('info')}
      </div>
    </section>
  )
}

function NoticeCard({ notice }: { notice: Notice }) {
  const dismiss = useNotices((state) => state.dismiss)
  const { id, kind, title, lines, action, isPersistent } = notice
  const keepsNotices = usePreferences((preferences) => preferences.keepsNotices)
  const card = useAutoDismiss(kind === 'info' && action === undefined && !isPersistent && !keepsNotices, id)
  const more = lines.length - MAX_LINES
  const isList = lines.length > 3
  const Icon = kind === 'error' ? CircleX : Info
  return (
    <article ref={card} className={styles.card} data-kind={kind} data-beside-topic-line={notice.isBesideTopicLine}>
      <Icon className={styles.icon} size={24} />
      <div className={styles.text}>
        <h2>
          {kind === 'error' && <span className="visually-hidden">Error: </span>}
          {title}
        </h2>
        {lines.length > 0 && (
          // A long list scrolls, so it must be reachable by keyboard.
          <div className={styles.lines} {...(isList && { tabIndex: 0, role: 'group', 'aria-label': title })}>
            {lines.slice(0, MAX_LINES).map((line, i) => (
              <p key={i}>{line}</p>
            ))}
            {more > 0 && <p>… and {more} more</p>}
          </div>
        )}
        {action !== undefined && (
          <Button
            className={styles.action}
            onClick={() => {
              dismiss(id)
              action.run()
            }}
          >
            {action.label}
          </Button>
        )}
      </div>
      <Button weight="quiet" className={styles.dismiss} aria-label={`Dismiss: ${title}`} onClick={() => dismiss(id)}>
        <X size={18} />
      </Button>
    </article>
  )
}

/** Dismisses a notice after a delay, as soon as its element is neither hovered nor focused. */
function useAutoDismiss(isEnabled: boolean, id: number) {
  const element = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!isEnabled) return
    const dismissIfIdle = () => {
      const card = element.current
      if (card?.matches(':hover') || card?.contains(document.activeElement)) timer = setTimeout(dismissIfIdle, 1000)
      else useNotices.getState().dismiss(id)
    }
    let timer = setTimeout(dismissIfIdle, AUTO_DISMISS_ms)
    return () => clearTimeout(timer)
  }, [isEnabled, id])
  return element
}
