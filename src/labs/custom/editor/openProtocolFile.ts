import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { loadProtocolFileText } from '../../../loading/protocolCode.ts'
import { CUSTOM_PROTOCOL_LIMITS } from '../../../protocols/custom/runtime/limits.ts'
import { loadBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import type { FallbackScenarioForCodeError } from '../../lab.ts'
import { customProtocolLabContents } from '../contents.ts'
import { formatLinkToProtocolRun, openProtocolDraft } from './editorStore.ts'
import { protocolSourceOf } from './editorVisibility.ts'
import { createProtocolDraft, listProtocolDrafts } from './protocolDrafts.ts'

/**
 * Opens a JavaScript file as a draft of the blank protocol, so that the editor can show any error in the file. Returns
 * the reasons why the file cannot be opened.
 */
export async function openProtocolFile(name: string, content: string): Promise<readonly string[]> {
  const limit = CUSTOM_PROTOCOL_LIMITS.sourceCharacters
  if (content.length > limit) return [`A protocol may have at most ${formatWithSeparators(limit)} characters.`]
  const example = customProtocolLabContents.blankScenario
  const blank = await loadBuiltInScenario(example)
  if (!blank.ok) return blank.lines
  const text = loadProtocolFileText(content)
  const runSource = protocolSourceOf(blank.scenario)
  openProtocolDraft(
    listProtocolDrafts().find((draft) => draft.text === text) ??
      createProtocolDraft({ example, title: name, text, runSource, runPath: `/custom/${example}` }),
  )
  return []
}

const STAND_IN_HEADING = '// This example runs until the code in the editor has no error.\n'

/**
 * Handles a scenario that cannot be opened because its code has an error. The code becomes a draft for the user to fix,
 * and the blank protocol runs in the meantime.
 */
export async function prepareFallbackForInvalidProtocol(
  refused: Scenario,
): Promise<FallbackScenarioForCodeError | undefined> {
  const blank = await loadBuiltInScenario(customProtocolLabContents.blankScenario)
  if (!blank.ok) return undefined
  const [source, runSource] = [protocolSourceOf(refused), STAND_IN_HEADING + protocolSourceOf(blank.scenario)]
  const title = refused.title || 'Your protocol'
  const scenario = {
    ...blank.scenario,
    title: 'Example in place of your code',
    summary: '',
    config: { source: runSource },
  }
  const runPath = formatLinkToProtocolRun(scenario)
  const drafts = listProtocolDrafts()
  // An earlier release of Clusterscope may have accepted this code, and the user may have saved edits to it as a draft.
  // If so, use the draft's text. The draft cannot be opened normally, because its scenario no longer loads.
  const edited = drafts.find((draft) => !draft.isSetAside && draft.runSource === source)
  const text = (edited?.text ?? source).replace(/\r\n?/g, '\n')
  const draft =
    drafts.find((draft) => draft.text === text && draft.runSource === runSource) ??
    createProtocolDraft({ example: '', title, text, runSource, runPath })
  const refusedScenario = { ...refused, actions: [...refused.actions] }
  return { scenario, showEditor: () => openProtocolDraft({ ...draft, refusedScenario }) }
}
