import * as v from 'valibot'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { findLabById } from '../../labs/registry.ts'
import { scenarioFormats } from '../../narration/registry.ts'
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
  const checked = validateScenario(document, scenarioFormats)
  if (lab === undefined || isEmbedded) return undefined
  const errors = checked.ok ? [] : checked.errors
  const { refusedCode } = await loadLabViews(lab)
  const schema = scenarioFormats[lab.id]?.schema
  if (!schema || !refusedCode || errors.some(({ path }) => path !== refusedCode.path)) return undefined
  // A copy of a built-in scenario file may have a `lesson` field. Ignore that field, as `validateScenario` does.
  const { lesson: _lesson, ...fields } = fieldsOf(document)
  const parsed = v.safeParse(schema, fields)
  const standIn = parsed.success ? await refusedCode.prepare(parsed.output as Scenario) : undefined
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
