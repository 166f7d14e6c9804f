import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import type { QuestionChoice, TextScreenBody } from '../../engine/lecture/lectureKeyStep.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { findQuestionOfScreen } from '../lecture/activity/questionState.ts'
import { findKeyStepOfScreen } from '../lecture/lectureScreens.ts'

/** The parts of a screen that a PowerPoint file keeps apart from the figure, so that they stay editable. */
export interface SlideContent extends Omit<TextScreenBody, 'image'> {
  /** `src` is a `data:` URL of a PNG or JPEG image in full color. */
  readonly image?: (ElementSize & NonNullable<TextScreenBody['image']>) | undefined
  readonly choices?: readonly QuestionChoice[] | undefined
  /** `shown` marks the correct choices. `next` asks for one more slide that does so. */
  readonly answer?: 'shown' | 'next' | undefined
}

/** Returns undefined if the screen has only a figure. A task's panel stays in its picture. */
export async function readSlideContent(
  lecture: LectureDocument,
  screen: LectureScreen,
): Promise<SlideContent | undefined> {
  const { body, task } = findKeyStepOfScreen(lecture, screen) ?? {}
  const question = findQuestionOfScreen(lecture, screen)
  if (task !== undefined || (body === undefined && question === undefined)) return undefined
  return {
    ...body,
    image: body?.image && { ...body.image, ...(await convertImage(body.image.src)) },
    choices: question?.choices,
    answer: question?.isAnswerScreen ? 'shown' : question?.hasAnswerScreen === false ? 'next' : undefined,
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
