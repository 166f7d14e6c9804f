import { type ReactElement, useState } from 'react'
import { formatCount } from '../../../../engine/text/plural.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../../ui/dialog/ModalDialog.tsx'
import { PdfPageThumbnail } from '../../../pdf/PdfPageThumbnail.tsx'
import type { UnconfirmedPage } from '../model/pdfStops.ts'
import styles from './PdfDialogs.module.css'

interface Props {
  readonly pages: readonly UnconfirmedPage[]
  onClose(confirmed: readonly UnconfirmedPage[]): void
}

const STATUS_LABELS = { shown: 'Changed', skipped: 'Changed, was skipped', new: 'New' } as const

/** Shows the changed and new pages of a PDF, so that the teacher can tick those that students may get. */
export function ConfirmPagesDialog({ pages, onClose }: Props): ReactElement {
  const [ticked, setTicked] = useState<ReadonlySet<UnconfirmedPage>>(new Set())
  const close = () => onClose([...ticked])
  // A new page number in the footer changes every page. A page with other text may be a solution.
  const withSameText = new Set(pages.filter(({ before, hasShownText }) => before === 'shown' && hasShownText))
  return (
    <ModalDialog title="Which pages may students get?" className={styles.wide} onClose={close}>
      <div className={styles.body}>
        <p>These pages are changed or new. Each stays skipped until you tick it, here or in the outline.</p>
        <ul className={styles.pages}>
          {pages.map((page) => (
            <li key={page.stopId}>
              <label>
                <span className={styles.picture}>
                  <PdfPageThumbnail pdf={page.pdf} />
                </span>
                <input
                  type="checkbox"
                  checked={ticked.has(page)}
                  onChange={() => setTicked(ticked.symmetricDifference(new Set([page])))}
                />
                <span>
                  Page {page.pdf.page} <small>{STATUS_LABELS[page.before ?? 'new']}</small>
                </span>
              </label>
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.actions}>
        {withSameText.size > 1 && (
          <Button onClick={() => setTicked(ticked.union(withSameText))}>Tick the pages with unchanged text</Button>
        )}
        <Button weight="solid" onClick={close}>
          {ticked.size === 0 ? 'Skip all' : `Show ${formatCount(ticked.size, 'page')}`}
        </Button>
      </div>
    </ModalDialog>
  )
}
