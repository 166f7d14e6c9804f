import { LECTURE_SCREEN_LIMITS } from '../../../../engine/lecture/keyStepSchema.ts'
import type { QuestionChoice } from '../../../../engine/lecture/lectureKeyStep.ts'
import { mapDraftKeySteps } from './draftEdits.ts'
import { type DraftKeyStep, type LectureDraft, listDraftStops } from './lectureDraft.ts'

/** `typing` continues the typing in one field, so no student can have the version before it. `undo` includes Redo. */
export type DraftChangeKind = 'edit' | 'typing' | 'undo'

/**
 * Returns undefined in place of an empty list. The current value may stay in the list, because the typing of a longer
 * text passes through the old text.
 */
function mergeValues(known: readonly string[] = [], added: readonly string[]): string[] | undefined {
  const merged = [...new Set([...known, ...added])]
  return merged.length === 0 ? undefined : merged
}

const couldBeHandedOut = (text: string) => text.trim() !== '' && text.length <= LECTURE_SCREEN_LIMITS.choice

function keepWordings(before: readonly QuestionChoice[], after: readonly QuestionChoice[], kind: DraftChangeKind) {
  return after.map((choice, i) => {
    // One edit either changes choices in place, or adds or removes a choice.
    const old = before.length === after.length ? before[i] : before.find(({ text }) => text === choice.text)
    if (old === undefined) return choice
    // Another choice's wording that was typed here by mistake must keep its meaning.
    const isMistake =
      kind === 'undo' && after.some(({ text, earlier_texts = [] }) => [text, ...earlier_texts].includes(old.text))
    const isReplaced = kind !== 'typing' && old.text !== choice.text && !isMistake
    const added = [...(old.earlier_texts ?? []), ...(isReplaced ? [old.text] : [])].filter(couldBeHandedOut)
    return { ...choice, earlier_texts: mergeValues(choice.earlier_texts, added) }
  })
}

/**
 * Records what an edit, or an undo, took away from an assignment's items: the wordings of choices and the seeds of
 * problems. Any version may have been handed out, and its answers must keep their meaning.
 */
export function keepEarlierVersions(before: LectureDraft, after: LectureDraft, kind: DraftChangeKind): LectureDraft {
  const earlier = new Map(listDraftStops(before).flatMap(({ beats }) => beats.map((keyStep) => [keyStep.id, keyStep])))
  function keep(keyStep: DraftKeyStep): DraftKeyStep {
    const old = earlier.get(keyStep.id)
    if (old === undefined || old === keyStep) return keyStep
    switch (keyStep.kind) {
      case 'problem': {
        if (old.kind !== 'problem') return keyStep
        const added = [...(old.earlier_at ?? []), ...(kind === 'typing' || old.at === keyStep.at ? [] : [old.at])]
        return { ...keyStep, earlier_at: mergeValues(keyStep.earlier_at, added) }
      }
      case 'question':
        return old.kind === 'question'
          ? { ...keyStep, choices: keepWordings(old.choices, keyStep.choices, kind) }
          : keyStep
      case 'plain':
      case 'answer':
      case 'task':
        return keyStep
    }
  }
  return mapDraftKeySteps(after, keep)
}
