import { PROTOCOL_LIMITS } from '../../../protocols/custom/runtime/limits.ts'
import { loadBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import { customContents } from '../contents.ts'
import { openProtocolDraft } from './editorStore.ts'
import { protocolSourceOf } from './editorVisibility.ts'
import { createProtocolDraft, listProtocolDrafts } from './protocolDrafts.ts'

/**
 * Opens a JavaScript file as a draft of the blank protocol, so that the editor can show any error in the file. Returns
 * the reasons why the file cannot be opened.
 */
export async function openProtocolFile(name: string, content: string): Promise<readonly string[]> {
  const limit = PROTOCOL_LIMITS.sourceCharacters
  if (content.length > limit) return [`A protocol may have at most ${limit.toLocaleString('en')} characters.`]
  const example = customContents.blankScenario
  const blank = await loadBuiltInScenario(example)
  if (!blank.ok) return blank.lines
  // The editor would convert the line endings at the first edit.
  const text = content.replace(/\r\n?/g, '\n')
  const runSource = protocolSourceOf(blank.scenario)
  openProtocolDraft(
    listProtocolDrafts().find((draft) => draft.text === text) ??
      createProtocolDraft({ example, title: name, text, runSource, runPath: `/custom/${example}` }),
  )
  return []
}
