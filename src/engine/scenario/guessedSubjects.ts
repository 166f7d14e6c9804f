// Subjects that were guessed from a headline exist only in memory. Files, links and stored copies leave them out, so that
// their text and their hashes stay as the author wrote them. The mark is the identity of the `subjects` object: it
// survives a copy of the key step, and an edit of the subjects removes it.

const guessed = new WeakSet<object>()

interface KeyStep {
  readonly subjects?: object | undefined
}

export function markSubjectsAsGuessed<Subjects extends object>(subjects: Subjects): Subjects {
  guessed.add(subjects)
  return subjects
}

export function withoutGuessedSubjects<Step extends KeyStep>(keyStep: Step): Step {
  const { subjects, ...written } = keyStep
  return subjects !== undefined && guessed.has(subjects) ? (written as Step) : keyStep
}
