import { decodeTextFile } from '../../../../engine/text/decode.ts'
import { SHOW_UNTIL_NAVIGATION, showErrorNotice } from '../../../../store/notices.ts'
import { formatLink } from '../../../../store/url/link.ts'
import { createScenarioFromText, truncateToFitFigure } from '../../textScenario.ts'
import type { WordMatchingMode } from './counting/wordTables.ts'

/** Opens a simulated word count job on as many lines of the text as the figure can show. */
export function simulateWordCount(title: string, text: string, words: WordMatchingMode): void {
  const scenario = createScenarioFromText(title, truncateToFitFigure(text), undefined)
  const path = formatLink({
    source: { builtIn: undefined },
    scenario: { ...scenario, config: { ...scenario.config, words } },
    tree: { branches: [{ origin: undefined }] },
    branch: 0,
    cursor: 0,
  })
  if (path !== undefined) location.hash = path
}

/**
 * The number of bytes to read from the start of the file. This is more than the figure can show, even in a file with
 * two bytes per character.
 */
const HEAD_BYTES = 8192

/** Opens a simulated word count job on the first lines of a file. */
export async function simulateWordCountOnFileStart(file: File): Promise<void> {
  const refuse = (why: string) =>
    void showErrorNotice(`Cannot count the words in ${file.name}`, [why], SHOW_UNTIL_NAVIGATION)
  try {
    const decoded = decodeTextFile(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()))
    if (!decoded.ok) return refuse(`The file ${decoded.why}.`)
    // The slice may end in the middle of a character.
    simulateWordCount(`The beginning of ${file.name}`, decoded.text.replace(/\ufffd$/, ''), 'asTheyStand')
  } catch {
    refuse('The file cannot be read. It may have been moved or changed.')
  }
}
