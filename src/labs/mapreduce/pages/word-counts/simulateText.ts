import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { readStartOfTextFile } from '../../../../store/loading/readTextFile.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../../store/notices.ts'
import { formatLink } from '../../../../store/url/link.ts'
import { createScenarioFromText, truncateTextForJobFigure } from '../../textScenario.ts'
import type { WordMatchingMode } from './counting/wordTables.ts'

/** Opens a simulated word count job on as many lines of the text as the figure can show. */
export function openWordCountSimulation(title: string, text: string, words: WordMatchingMode): void {
  const scenario = createScenarioFromText(title, truncateTextForJobFigure(text), undefined)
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
export async function simulateFirstLinesOfFile(file: File): Promise<void> {
  try {
    openWordCountSimulation(`The beginning of ${file.name}`, await readStartOfTextFile(file, HEAD_BYTES), 'asTheyStand')
  } catch (error) {
    showErrorNotice(`Cannot count the words in ${file.name}`, [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
  }
}
