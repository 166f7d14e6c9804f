import { formatCount } from '../../../engine/text/plural.ts'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { ConfirmPagesDialog } from './components/ConfirmPagesDialog.tsx'
import { showDraftNotice } from './draftNotice.ts'
import { editDraft, undoDraftEdit } from './editorStore.ts'
import { updateDraftStop } from './model/draftEdits.ts'
import type { UnconfirmedPage } from './model/pdfStops.ts'

const askForPages = (pages: readonly UnconfirmedPage[]) =>
  askInDialog<readonly UnconfirmedPage[]>((answer) => <ConfirmPagesDialog pages={pages} onClose={answer} />)

/** Finishes an edit that has brought pages into the draft: asks which skipped pages to show, and offers Undo. */
export async function confirmPages(
  pages: readonly UnconfirmedPage[],
  title: string,
  ...lines: string[]
): Promise<void> {
  const confirmed = pages.length === 0 ? [] : await askForPages(pages)
  const hasTicked = editDraft((draft) =>
    confirmed.reduce((old, { stopId }) => updateDraftStop(old, stopId, { optional: undefined }), draft),
  )
  const skippedCount = pages.length - (hasTicked ? confirmed.length : 0)
  const skipped = skippedCount > 0 ? [`Skipped until ticked: ${formatCount(skippedCount, 'changed or new page')}.`] : []
  const run = () => {
    if (hasTicked) undoDraftEdit()
    undoDraftEdit()
  }
  showDraftNotice(title, [...lines, ...skipped], { label: 'Undo', run })
}
