// The state of a page with own values, as its URL has it, and the solution for that state.
import type { RunResultSnapshot } from '../engine/run/resultSnapshot.ts'
import { createRecord, findById } from '../engine/text/collections.ts'
import { createUrlCodec, createUrlCodecFromFields, type UrlCodec, urlChoiceField } from '../engine/text/urlCodec.ts'
import { readOwnValuesQuery } from '../loading/stored/readOwnValuesQuery.ts'
import {
  type ExerciseDefinition,
  type ExerciseType,
  fillFields,
  type ProblemFieldTexts,
  solveTypedProblem,
} from './definition.ts'
import { EXERCISE_TYPES } from './exerciseTypes.ts'
import { nameOwnValuesPage, type OwnValuesPage } from './ownValuesPages.ts'

export interface OwnValuesState {
  readonly question: string
  /** The texts of the fields that the user has edited. The other fields get proposals. */
  readonly typed: ProblemFieldTexts
  /** Whether the page hides the answer, so that the user can try first. */
  readonly isTrying: boolean
}

interface OwnValuesQuestion {
  readonly type: ExerciseType
  readonly definition: ExerciseDefinition
}

export interface OwnValuesForm {
  readonly page: OwnValuesPage
  readonly codec: UrlCodec<OwnValuesState>
  questionOf(name: string): OwnValuesQuestion
  solve(state: OwnValuesState): ReturnType<typeof solveTypedProblem>
}

export async function loadOwnValuesForm(page: OwnValuesPage): Promise<OwnValuesForm> {
  const names = Object.keys(page.questions)
  const questions = await Promise.all(
    names.map(async (name): Promise<OwnValuesQuestion> => {
      const type = findById(EXERCISE_TYPES, page.questions[name]) as ExerciseType
      return { type, definition: await type.loadExercise() }
    }),
  )
  const questionOf = (name: string) => questions[names.indexOf(name)] as OwnValuesQuestion
  const textsOf = ({ question, typed }: OwnValuesState) => fillFields(questionOf(question).definition, typed)
  const fieldNames = questions.flatMap(({ definition }) => Object.keys(definition.fields))
  const query = createUrlCodecFromFields<Record<string, string | undefined>>({
    ...createRecord(fieldNames, () => ({ default: undefined, parse: String })),
    question: urlChoiceField(names, page.defaultQuestion ?? (names[0] as string)),
    try: urlChoiceField(['0', '1'], '0'),
  })
  const codec = createUrlCodec<OwnValuesState>(
    (text) => {
      const { state, errors } = query.parse(readOwnValuesQuery(nameOwnValuesPage(page), text))
      const { question = '', try: mode, ...texts } = state
      const typed = Object.fromEntries(
        Object.entries(texts).filter((entry): entry is [string, string] => entry[1] !== undefined),
      )
      return { state: { question, typed, isTrying: mode === '1' }, errors }
    },
    // A link has the proposals too, so that it keeps its values if a later release proposes others.
    (state) =>
      String(new URLSearchParams({ question: state.question, ...textsOf(state), ...(state.isTrying && { try: '1' }) })),
  )
  return {
    page,
    codec,
    questionOf,
    solve: (state) => solveTypedProblem(questionOf(state.question).definition, textsOf(state)),
  }
}

/** Returns the state with another question. The fields that both questions share, such as the system, keep their texts. */
export function changeOwnValuesQuestion(form: OwnValuesForm, state: OwnValuesState, question: string): OwnValuesState {
  const [before, after] = [form.questionOf(state.question).definition, form.questionOf(question).definition]
  const hasOtherMeaning = (name: string) =>
    name in before.fields && name in after.fields && before.fields[name] !== after.fields[name]
  const typed = Object.fromEntries(Object.entries(state.typed).filter(([name]) => !hasOtherMeaning(name)))
  return { ...state, question, typed }
}

/** Returns the values that a lecture's checks and goals can name. Invalid texts give none. */
export function computeOwnValuesResults(form: OwnValuesForm, urlState: string): RunResultSnapshot {
  const { problem } = form.solve(form.codec.read(urlState))
  return problem ? (problem.worked?.results ?? { answers: problem.parts.map(({ expected }) => expected) }) : {}
}
