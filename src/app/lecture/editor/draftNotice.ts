import { type Notice, showInfoNotice, useNotices } from '../../../store/notices.ts'
import { mainView } from '../../../store/view.ts'
import { combineCleanups } from '../../../ui/dom/listenToWindow.ts'
import { useLectureEditor } from './editorStore.ts'

/**
 * Shows a notice with a button, such as Undo. The notice disappears when the draft changes or the user leaves the
 * editor, because the button would then apply to the wrong edit.
 */
export function showDraftNotice(title: string, lines: readonly string[], action: NonNullable<Notice['action']>): void {
  const id = showInfoNotice(title, lines, { action })
  const unsubscribe = combineCleanups(
    useLectureEditor.subscribe(({ draft }, before) => draft !== before.draft && dismiss()),
    mainView.subscribe(({ page }, before) => before.page?.kind === 'editor' && page?.kind !== 'editor' && dismiss()),
  )
  function dismiss(): void {
    useNotices.getState().dismiss(id)
    unsubscribe()
  }
}
