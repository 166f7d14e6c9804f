import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { withoutNotesInScenario } from '../../engine/scenario/speakerNotes.ts'
import { readScenarioDocument } from '../../loading/readScenario.ts'
import type { StorageRefusalNotice } from '../../store/drafts/browserStorage.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { isStorageShared } from '../../store/drafts/isStorageShared.ts'
import { findTeacherAccess } from '../../store/drafts/teacherAccess.ts'
import { isAppCopyIframe, isEmbedded } from '../../store/embedded.ts'
import { useNotices } from '../../store/notices.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'

/**
 * This tab's latest scenario that was too large for a link. It is stored under the id `''`, so that it survives a
 * reload.
 */
const stored = new DraftStore<Record<string, unknown>>('unlinkedScenario', Object, () => sessionStorage)

const describeLoss = (cause: string): StorageRefusalNotice => ({
  kind: 'info',
  title: 'This scenario is too large for a link',
  lines: [`You will lose it if you ${cause}. To keep or share it, save it as a file.`],
})

function toStoredDocument(scenario: Scenario): Record<string, unknown> {
  const document = toScenarioDocument(scenario)
  return { ...(isStorageShared ? withoutNotesInScenario(document) : document) }
}

/**
 * Stores the scenario, so that it survives a reload. Shows a notice that the scenario is too large for a link if
 * `isNew` is true or if storing fails.
 */
export function storeScenarioTooLargeForLink(scenario: Scenario, isNew: boolean): void {
  // Other pages can read this storage, and a teacher's attempt at a task is an answer key.
  if (findTeacherAccess() && useCurrentLectureStopStore.getState().task) return
  // In an iframe, do not store anything, because the storage is shared with the parent page.
  const canStore = !isEmbedded && !isAppCopyIframe
  // Delete the older scenario first. Otherwise a reload would show it if the new scenario is too large to store.
  if (canStore) stored.delete('')
  if (!canStore) useNotices.getState().show(describeLoss('reload the page'))
  else if (stored.write('', toStoredDocument(scenario), true, describeLoss('reload the page')) && isNew)
    useNotices.getState().show(describeLoss('close this tab'))
}

/** Returns the stored scenario if it is valid and belongs to `lab`. That lab's protocol must be loaded. */
export function readScenarioTooLargeForLink(lab: string): Scenario | undefined {
  const document = stored.read('')
  const read = document?.lab === lab ? readScenarioDocument(document) : undefined
  return read?.ok ? read.scenario : undefined
}
