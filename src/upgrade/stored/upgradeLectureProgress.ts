// Releases before version 1.0 stored the progress in a lecture by titles and headlines alone.

import { deriveIdFromHeadline, deriveIdFromTitle } from '../../engine/lecture/lectureIds.ts'

interface WrittenAnswer {
  readonly question: string
  readonly choice: string
  readonly id?: string | undefined
}

interface WrittenProgress {
  readonly answers: readonly WrittenAnswer[]
  readonly stopIds?: Record<string, string> | undefined
  readonly seenQuestions?: string[] | undefined
}

export interface StopWithKeySteps {
  readonly beats?: readonly { readonly id?: string; readonly claim?: string }[]
}

/** Returns the ID of the user's own lecture. Lecture files had no IDs either, so the ID follows from the title. */
export const upgradeLectureId = (id: string | undefined, title: string): string => id ?? deriveIdFromTitle(title)

/**
 * Adds the IDs of the answered and the seen questions. A stop without a stored ID is found by its titles.
 *
 * @param stops all stops of the lecture as it is today.
 */
export function upgradeLectureProgress(
  { answers, stopIds = {}, seenQuestions }: WrittenProgress,
  stops: readonly StopWithKeySteps[],
  finishedStops: readonly StopWithKeySteps[],
): { answers: (WrittenAnswer & { id: string })[]; stopIds: Record<string, string>; seenQuestions: string[] } {
  const listQuestions = (of: typeof stops) =>
    of.flatMap(({ beats = [] }) => beats).flatMap(({ id, claim }) => (id === undefined ? [] : { id, claim }))
  const questions = listQuestions(stops)
  const withId = (answer: WrittenAnswer) => {
    if (answer.id !== undefined) return { ...answer, id: answer.id }
    const asked = questions.filter(({ claim }) => claim === answer.question)
    // A question that was reworded in the editor still has the ID of its first headline.
    if (asked.length === 0) return { ...answer, id: deriveIdFromHeadline('question', answer.question) }
    return asked.map(({ id }) => ({ ...answer, id }))
  }
  return {
    answers: answers.flatMap(withId),
    stopIds,
    // A finished stop has shown all of its questions.
    seenQuestions: seenQuestions ?? listQuestions(finishedStops).map(({ id }) => id),
  }
}
