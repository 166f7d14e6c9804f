import { findOwnProblem, type LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { formatFigureSvg } from '../../problems/export/figureSvg.ts'
import { drawProblemSolution } from '../../problems/export/problemHtml.ts'
import { formatSolvedPart } from '../../problems/export/typedAnswers.ts'
import type { ProblemFigure } from '../../problems/figure.ts'
import { withoutProblemHints } from '../../problems/hints.ts'
import { loadProblemOfScreen } from '../../problems/loadProblemOfScreen.ts'
import { findSeedToContinue } from '../practice/practiceStore.ts'
import type { SlideContent } from './slideContent.ts'
import type { SvgImage } from './stageImage.ts'

interface DescribedFigure {
  readonly picture: SvgImage
  readonly altText: string
}

interface PracticeSlide {
  readonly content: SlideContent
  readonly figure: DescribedFigure
  readonly answerFigure: DescribedFigure
}

/** Returns the text and the figures of a practice problem and of its solution. */
export async function createPracticeSlide(typeId: string, keyStep: LectureKeyStep): Promise<PracticeSlide> {
  const generate = await loadProblemOfScreen(typeId, findOwnProblem(keyStep))
  const problem = withoutProblemHints(generate(keyStep.at ? Number(keyStep.at) : findSeedToContinue(typeId)))
  const { rules, code, partsTitle, parts } = problem
  const draw = (figure: ProblemFigure) => ({
    picture: { svg: formatFigureSvg(figure), width: figure.width, height: figure.height },
    altText: figure.description,
  })
  const answers = parts.map((part) => `*${formatSolvedPart(part)}.* ${part.explanation}`)
  return {
    figure: draw(problem.draw()),
    answerFigure: draw(drawProblemSolution(problem)),
    content: {
      paragraph: `${stripHeadlineMarkup(problem.headline)}\n${rules}\n${partsTitle}`,
      list: parts.map(({ label, input }) =>
        input.kind === 'choice' ? `${label} (${input.options.join(' / ')})` : label,
      ),
      code,
      answer: 'next',
      answerText: { paragraph: partsTitle, list: answers },
    },
  }
}
