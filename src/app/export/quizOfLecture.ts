import type { AssignmentItem } from '../../assignments/items.ts'
import { listUnfinishedItems } from '../../assignments/unfinishedItems.ts'
import { hasFigure, type LectureDocument } from '../../engine/lecture/lecture.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { OwnQuizProblem, OwnQuizQuestion } from '../../problems/export/ownQuestionHtml.ts'
import { loadProblemOfScreen } from '../../problems/loadProblemOfScreen.ts'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import { openScreenCaptureIframe } from './captureFrame.ts'
import type { ExportChoice } from './ExportChoices.tsx'
import type { ExportFormat } from './exportFormats.ts'
import type { ProgressReporter } from './progressReporter.ts'

type QuizItem = Pick<AssignmentItem<'question' | 'problem'>, 'stop' | 'screen' | 'keyStep' | 'points'> & {
  readonly id?: string
}

/** Lists the questions and the problems with own values. Outside an assignment, a problem has no ID and is no item. */
const listQuizItems = ({ sections }: LectureDocument): QuizItem[] =>
  sections.flatMap(({ stops }, i) =>
    stops.flatMap((stop, j) =>
      stop.beats.flatMap((keyStep, k) =>
        !stop.optional && (keyStep.kind === 'question' || (keyStep.kind === 'problem' && keyStep.own_problem))
          ? [
              {
                id: keyStep.id,
                stop,
                keyStep,
                points: keyStep.points ?? 1,
                screen: { section: i, stop: j, keyStep: k },
              },
            ]
          : [],
      ),
    ),
  )

/** Returns the row of the export dialog that writes the questions for a learning platform, if there are any. */
export function createQuizChoice(lecture: LectureDocument): ExportChoice | undefined {
  const items = listQuizItems(lecture)
  if (items.length === 0 || lecture.assignment?.student_copy) return undefined
  const title = stripControlCharacters(lecture.title)
  const moodle: ExportFormat = {
    label: 'Moodle XML',
    nameSuffix: 'moodle',
    extension: 'xml',
    type: 'application/xml',
    async make(progress) {
      const { formatOwnQuestionsForMoodle } = await import('../../problems/export/ownQuestionsMoodle.ts')
      return [formatOwnQuestionsForMoodle(title, await readQuestions(lecture, items, progress))]
    },
  }
  const qti: ExportFormat = {
    label: 'QTI for Canvas',
    nameSuffix: 'qti',
    extension: 'zip',
    type: 'application/zip',
    async make(progress) {
      const { createQtiPackageOfOwnQuestions } = await import('../../problems/export/ownQuestionsQti.ts')
      return [createQtiPackageOfOwnQuestions(title, await readQuestions(lecture, items, progress))]
    },
  }
  const hint = `${formatCount(items.length, 'question')} with the answers, but no tasks or generated problems`
  return { name: 'Quiz', hint, formats: [moodle, qti] }
}

/** XML cannot represent control characters, which any text of a lecture may contain. */
const withoutControlCharacters = <Data extends object>(question: Data): Data =>
  JSON.parse(
    JSON.stringify(question, (_, value) => (typeof value === 'string' ? stripControlCharacters(value) : value)),
  )

async function readQuestions(
  lecture: LectureDocument,
  items: readonly QuizItem[],
  progress: ProgressReporter,
): Promise<(OwnQuizQuestion | OwnQuizProblem)[]> {
  const unfinished = listUnfinishedItems(lecture)
  const frame = items.some(({ stop }) => hasFigure(stop)) ? openScreenCaptureIframe() : undefined
  const questions: (OwnQuizQuestion | OwnQuizProblem)[] = []
  try {
    for (const [i, { id, stop, screen, keyStep, points }] of items.entries()) {
      await progress.report(i / items.length)
      const flaw = unfinished.find(({ itemId }) => itemId === id)
      if (flaw) throw new Error(`question ${i + 1} (“${stop.title}”) is not finished. ${flaw.reason}`)
      const captured =
        frame && hasFigure(stop)
          ? await progress.unlessCanceled(frame.capture(lecture, screen, { omitsPanel: true }))
          : undefined
      const figure = captured && { svg: captured.picture.svg, alt: captured.altText ?? stop.title }
      // Moodle sorts questions by name.
      const name = `${String(i + 1).padStart(String(items.length).length, '0')}. ${stop.title}`
      if (keyStep.kind === 'problem') {
        const generate = await loadProblemOfScreen(
          stop.practice ?? '',
          keyStep.own_problem && withoutControlCharacters(keyStep.own_problem),
        )
        questions.push({ name: stripControlCharacters(name), points, problem: generate(0) })
      } else
        questions.push(withoutControlCharacters({ ...keyStep, name, points, figure, hasFormulas: lecture.formulas }))
    }
  } finally {
    frame?.close()
  }
  return questions
}
