import { validateScenario } from '../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { scenarioFormats } from '../../narration/registry.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { isEmbedded, isLecturePreview } from '../../store/embedded.ts'
import { showInfoNotice } from '../../store/notices.ts'

/** The latest scenario of this tab that was too large for a link. Its id is ''. */
const stored = new DraftStore<Record<string, unknown>>('unlinkedScenario', Object, () => sessionStorage)

/** Stores the scenario for a reload. Tells the user if `isNew` is true or the scenario cannot be stored. */
export function keepUnlinkedScenario(scenario: Scenario, isNew: boolean): void {
  // A frame shares the storage of the page around it.
  const canStore = !isEmbedded && !isLecturePreview
  // An older scenario must not return after a reload if this scenario does not fit.
  if (canStore) stored.delete('')
  const isStored = canStore && stored.write('', { ...toScenarioDocument(scenario) })
  if (isStored && !isNew) return
  showInfoNotice('This scenario is too large for a link', [
    `You will lose it if you ${isStored ? 'close this tab' : 'reload the page'}. To keep or share it, save it as a file.`,
  ])
}

/** The lab's protocol must be loaded. */
export function readUnlinkedScenario(lab: string): Scenario | undefined {
  const document = stored.read('')
  const read = document?.lab === lab ? validateScenario(document, scenarioFormats) : undefined
  return read?.ok ? read.scenario : undefined
}
