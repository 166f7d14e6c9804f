import { type Notice, showInfoNotice, useNotices } from '../../../store/notices.ts'
import { mainView } from '../../../store/view.ts'
import { combineCleanups } from '../../../ui/dom/listenToWindow.ts'
import { useLectureEditor } from './editorStore.ts'

/**
 * Shows a notice until the draft changes or the user leaves the editor. After that, its button, such as Undo, would act
 * on the wrong change.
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
