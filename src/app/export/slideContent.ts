import type { LectureDocument, LectureScreen, LectureStop } from '../../engine/lecture/lecture.ts'
import type { LectureTask, QuestionChoice, TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import { describeEntryNotation, toAnswerChoice } from '../../engine/lecture/questionEntry.ts'
import type { TextLayout } from '../../engine/lecture/screenTextLayout.ts'
import { withChallengeDefaults, withTaskSettings } from '../../engine/lecture/task.ts'
import { valueAtResultPath } from '../../engine/run/resultSnapshot.ts'
import { expandTabs } from '../../engine/text/expandTabs.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { findQuestionOfScreen } from '../lecture/activity/questionState.ts'
import { findKeyStepOfScreen, findPartOfScreen } from '../lecture/lectureScreens.ts'
import { findLectureStopOfScreen } from '../lecture/lectureStore.ts'
import { loadScenarioOfLectureStop } from '../lecture/loadScenarioOfLectureStop.ts'

/** The parts of a screen that a PowerPoint file keeps apart from the figure, so that they stay editable. */
export interface SlideContent extends Omit<TextScreenBody, 'image'> {
  /** `src` is a `data:` URL of a PNG or JPEG image in full color. */
  readonly image?: (ElementSize & NonNullable<TextScreenBody['image']>) | undefined
  readonly layout?: TextLayout
  readonly choices?: readonly QuestionChoice[] | undefined
  /** Says how to answer, unless the student picks one choice. */
  readonly instruction?: string | undefined
  /** Whether `choices` holds only the answer to an entry, which appears when the answer is shown. */
  readonly isTyped?: boolean | undefined
  /** `shown` marks the correct choices. `next` asks for one more slide that does so. */
  readonly answer?: 'shown' | 'next' | undefined
  /** Replaces the text on that slide. */
  readonly answerText?: Omit<TextScreenBody, 'image'>
}

/** Returns undefined if the screen has only a figure. */
export async function readSlideContent(
  lecture: LectureDocument,
  screen: LectureScreen,
): Promise<SlideContent | undefined> {
  const keyStep = findKeyStepOfScreen(lecture, screen)
  const part = findPartOfScreen(lecture, screen)
  const body = part?.body
  const content = body && {
    ...body,
    code: body.code && expandTabs(body.code),
    layout: part.layout,
    image: body.image && { ...body.image, ...(await convertImage(body.image.src)) },
  }
  if (!part?.hasActivity) return content
  switch (keyStep?.kind) {
    case undefined:
    case 'plain':
    case 'problem':
      return content
    case 'question':
    case 'answer': {
      const question = findQuestionOfScreen(lecture, screen)
      if (question === undefined) return content
      const answer = question.isAnswerScreen ? 'shown' : question.hasAnswerScreen ? undefined : 'next'
      const { entry, select_all } = question
      const choices = (entry ? [toAnswerChoice(entry)] : question.choices).map((choice) =>
        part.hasExplanations ? choice : { ...choice, explanation: undefined },
      )
      if (entry) return { ...content, choices, answer, instruction: describeEntryNotation(entry), isTyped: true }
      return { ...content, choices, answer, ...(select_all && { instruction: 'Select all that apply.' }) }
    }
    case 'task':
      return { ...content, ...(await readTask(keyStep.task, body, findLectureStopOfScreen(lecture, screen)?.scenario)) }
  }
}

/** Adds the goals, instructions, settings and code of a task to the screen's own text. The solution follows. */
async function readTask(
  written: LectureTask,
  body: TextScreenBody | undefined,
  source: LectureStop['scenario'],
): Promise<SlideContent> {
  const scenario = source === undefined ? undefined : await loadScenarioOfLectureStop(source)
  const { goals = [], how, settings = [], functions = [], success, solution } = withChallengeDefaults(written, scenario)
  const formatCode = (config: unknown) =>
    functions.flatMap((name) => {
      const text = valueAtResultPath(config, ['job', name])
      return typeof text === 'string' ? `${name} = ${text}` : []
    })
  const joinLines = (...lines: (string | undefined)[]) => lines.filter(Boolean).join('\n') || undefined
  const joinCode = (...lines: (string | undefined)[]) => joinLines(...lines.map((line) => line && expandTabs(line)))
  return {
    paragraph: joinLines(body?.paragraph, how),
    list: [
      ...(body?.list ?? []),
      ...goals.map(({ says }) => `*Goal*: ${says}`),
      ...settings.map(({ label }) => `*Setting to change*: ${label}`),
    ],
    code: joinCode(body?.code, ...formatCode(scenario?.config)),
    answer: success === undefined ? undefined : 'next',
    answerText: {
      paragraph: `Solution: ${success}`,
      list: [],
      code: joinCode(...formatCode(withTaskSettings({}, solution?.config))),
    },
  }
}

/** Older versions of PowerPoint read neither WebP nor SVG. */
async function convertImage(src: string): Promise<ElementSize & { src: string }> {
  const image = Object.assign(new Image(), { src })
  await image.decode()
  const size = { width: image.naturalWidth, height: image.naturalHeight }
  if (/^data:image\/(?:png|jpeg);base64,/.test(src)) return { ...size, src }
  const canvas = Object.assign(document.createElement('canvas'), size)
  canvas.getContext('2d')?.drawImage(image, 0, 0)
  return { ...size, src: canvas.toDataURL('image/png') }
}
