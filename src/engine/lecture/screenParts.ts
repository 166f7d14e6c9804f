import { formatChoiceLetter, type LectureKeyStep, type Question, type TextScreenBody } from './lectureKeyStep.ts'
import { normalizeList } from './nestedList.ts'
import { toAnswerChoice } from './questionEntry.ts'
import {
  findTextLayout,
  measureChoicesInEm,
  type ScreenText,
  TEXT_AREAS,
  type TextArea,
  type TextLayout,
} from './screenTextLayout.ts'
import { splitScreenText } from './splitScreenText.ts'

/** The share of a key step's text that one screen shows. The player and all exports use the same parts. */
export interface ScreenPart {
  readonly body?: TextScreenBody | undefined
  readonly layout: TextLayout
  /** Whether the key step's choices or its task are on this part. This is true for one part of each key step. */
  readonly hasActivity: boolean
  /** Whether the explanations appear below the correct choices. Otherwise they are the body of later parts. */
  readonly hasExplanations: boolean
  /** The height that the choices need, as a multiple of the text size. */
  readonly choicesHeight_em?: number | undefined
}

interface StopWithText {
  readonly kind: string
  readonly optional?: boolean
  readonly beats: readonly LectureKeyStep[]
}

const ONLY_PART: ScreenPart = { layout: 'rows', hasActivity: true, hasExplanations: true }

const normalizeBody = (body: TextScreenBody): TextScreenBody =>
  body.list ? { ...body, list: normalizeList(body.list) } : body

/** Returns all the text of a key step as one part, for a reader who can scroll. */
export function joinParts({ body }: LectureKeyStep, parts: readonly ScreenPart[]): ScreenPart {
  return parts.length === 1 && parts[0] ? parts[0] : { ...ONLY_PART, body: body && normalizeBody(body) }
}

const partsOfSections = new WeakMap<readonly StopWithText[], ScreenPart[][][]>()

/** Lists the parts of a section's key steps, by stop and key step. A key step whose text fits has one part. */
export function listPartsOfSection(stops: readonly StopWithText[]): readonly (readonly (readonly ScreenPart[])[])[] {
  const parts = partsOfSections.get(stops) ?? stops.map((stop) => splitStop(stop, stops))
  partsOfSections.set(stops, parts)
  return parts
}

function splitStop(stop: StopWithText, stops: readonly StopWithText[]): ScreenPart[][] {
  const area = stop.kind === 'text' ? TEXT_AREAS.text : stop.kind === 'run' ? TEXT_AREAS.run : TEXT_AREAS.page
  return stop.beats.map((keyStep) => {
    const body = keyStep.body && normalizeBody(keyStep.body)
    if (keyStep.kind !== 'question' && keyStep.kind !== 'answer') {
      if (body === undefined) return [ONLY_PART]
      const texts = splitScreenText({ ...body, hasTask: keyStep.kind === 'task' }, area)
      return texts.map((text, i) => ({ ...toPart(text, area), hasActivity: i === texts.length - 1 }))
    }
    // A question and its answer may be in different stops.
    const shown = stops.flatMap((other) => (other === stop || !other.optional ? other.beats : []))
    const index = shown.indexOf(keyStep)
    const question = shown.slice(0, index + 1).findLast(({ kind }) => kind !== 'answer')
    const asked = question?.kind === 'question' ? question : { choices: [] }
    if (keyStep.kind === 'answer') return splitAnswer(body, asked, area, shown[index - 1] === question)
    return splitQuestion(body, asked, area, shown[index + 1]?.kind !== 'answer')
  })
}

function toPart(text: ScreenText, area: TextArea): ScreenPart {
  const { choices, hasTask: _, ...body } = text
  return {
    body: body.paragraph || body.list?.length || body.code || body.image ? body : undefined,
    layout: findTextLayout(text, area) ?? 'rows',
    hasActivity: choices !== undefined,
    hasExplanations: choices?.some(({ explanation }) => explanation !== undefined) ?? false,
    choicesHeight_em: choices && measureChoicesInEm(choices, area),
  }
}

type Answers = Pick<Question, 'choices' | 'entry'>

const listChoices = ({ choices, entry }: Answers, hasExplanations: boolean) =>
  (entry ? [toAnswerChoice(entry)] : choices).map(({ text, correct, explanation }) => ({
    text,
    explanation: hasExplanations && correct ? explanation : undefined,
  }))

function splitExplanations({ choices, entry }: Answers, area: TextArea): ScreenText[] {
  const paragraph = entry && toAnswerChoice(entry).explanation
  if (paragraph) return splitScreenText({ paragraph }, area)
  const list = choices.flatMap(({ correct, explanation }, i) =>
    correct && explanation ? `*${formatChoiceLetter(i)} is correct.* ${explanation}` : [],
  )
  return list.length === 0 ? [] : splitScreenText({ list }, area)
}

/** The text leads up to the choices. Explanations that do not fit below their choices follow. */
function splitQuestion(
  body: TextScreenBody | undefined,
  answers: Answers,
  area: TextArea,
  revealsAnswer: boolean,
): ScreenPart[] {
  const texts = splitScreenText({ ...body, choices: listChoices(answers, false) }, area)
  const explained = { ...texts.at(-1), choices: listChoices(answers, revealsAnswer) }
  const fits = !revealsAnswer || findTextLayout(explained, area) !== undefined
  return (fits ? texts.with(-1, explained) : [...texts, ...splitExplanations(answers, area)]).map((text) =>
    toPart(text, area),
  )
}

/** The choices come first, so that the answer appears at once. Only the first answer screen continues with explanations. */
function splitAnswer(
  body: TextScreenBody | undefined,
  answers: Answers,
  area: TextArea,
  isFirstAnswer: boolean,
): ScreenPart[] {
  const fits = (text: ScreenText) => findTextLayout(text, area) !== undefined
  const explained = { choices: listChoices(answers, true) }
  const plain = { choices: listChoices(answers, false) }
  const candidates = [explained, ...(isFirstAnswer ? [] : [plain])].map((text) => ({ ...body, ...text }))
  const whole = candidates.find(fits)
  if (whole) return [toPart(whole, area)]
  const answer = fits(explained) ? [explained] : [plain, ...(isFirstAnswer ? splitExplanations(answers, area) : [])]
  return [...answer, ...(body ? splitScreenText(body, area) : [])].map((text) => toPart(text, area))
}
