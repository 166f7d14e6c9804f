import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence, SentenceSegment, StepNote } from '../../engine/record/stepNote.ts'

/** Returns a copy of a note with another pseudocode line id, and with other names for the nodes in its sentences. */
export function mapNoteNodesAndLineId(
  note: StepNote,
  renameLine: (line: string) => string,
  renameNode: (node: Address) => SentenceSegment,
): StepNote {
  const { line, says, sends } = note
  const renameNodes = (sentence: Sentence): Sentence =>
    sentence.map((item) => (typeof item === 'object' && 'node' in item ? renameNode(item.node) : item))
  return {
    ...note,
    ...(line && { line: renameLine(line) }),
    ...(says && { says: renameNodes(says) }),
    ...(sends && { sends: renameNodes(sends) }),
  }
}
