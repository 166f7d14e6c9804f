// The protocol editor gets code that is not part of a scenario yet, because it may have an error.

import { upgradeReleasedExample } from '../upgrade/releasedExamples.ts'

/** Converts the line endings now, as the editor would at the first edit, so that the text does not change later. */
export const loadProtocolFileText = (content: string): string => upgradeReleasedExample(content.replace(/\r\n?/g, '\n'))

/** A draft is shown beside the run of its `runSource`, so it needs the same upgrade as that run. */
export function loadProtocolDraft<Draft extends { text: string; runSource: string }>(stored: Draft): Draft {
  return { ...stored, text: upgradeReleasedExample(stored.text), runSource: upgradeReleasedExample(stored.runSource) }
}
