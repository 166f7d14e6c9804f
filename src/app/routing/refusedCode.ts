import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { findLabById } from '../../labs/registry.ts'
import { readScenarioDocument } from '../../loading/readScenario.ts'
import { readScenarioWithoutChecks } from '../../loading/readScenarioWithoutChecks.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../store/notices.ts'
import { setPresenterMode } from '../../store/view.ts'
import { loadLabViews } from '../shell/labLoaders.ts'
import { openScenario } from './openScenario.ts'

/**
 * If a scenario cannot be opened only because its JavaScript has an error, returns a function that opens that code in
 * the lab's editor, so that the user can fix it. The lab's protocol must be loaded.
 *
 * @param document a scenario that is invalid, or whose code threw an error before its run could open.
 */
export async function createEditorOpenerForInvalidCode(document: unknown): Promise<(() => Promise<void>) | undefined> {
  const lab = findLabById(String(fieldsOf(document).lab))
  const checked = readScenarioDocument(document)
  if (lab === undefined || isEmbedded) return undefined
  const errors = checked.ok ? [] : checked.errors
  const { refusedCode } = await loadLabViews(lab)
  if (!refusedCode || errors.some(({ path }) => path !== refusedCode.path)) return undefined
  const refused = readScenarioWithoutChecks(document, lab.id)
  const standIn = refused && (await refusedCode.prepare(refused))
  if (standIn === undefined) return undefined
  return async () => {
    // Presenter mode has no editor.
    setPresenterMode(false)
    if (!(await openScenario(standIn.scenario, { builtIn: undefined }))) return
    standIn.showEditor()
    const lines = [...formatErrorLines(errors), 'The code is open in the editor, where you can fix it.']
    showErrorNotice('The code of this scenario has an error', lines, NOTICE_UNTIL_PAGE_CHANGES)
  }
}
