import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { formatFigureSvg } from '../../problems/export/figureSvg.ts'
import { drawProblemSolution } from '../../problems/export/problemHtml.ts'
import { formatCorrectAnswerAsInputText, formatLabeledValue } from '../../problems/export/typedAnswers.ts'
import type { ProblemFigure } from '../../problems/figure.ts'
import { withoutProblemHints } from '../../problems/hints.ts'
import { PROBLEM_TYPES } from '../../problems/problemTypes.ts'
import { findSeedToContinue } from '../practice/practiceStore.ts'
import type { ExportedScreen } from './exportedScreen.ts'
import type { SvgImage } from './stageImage.ts'

/** Returns a practice problem and its solution as editable text beside a figure. `seed` is as in a key step's `at`. */
export async function createPracticeSlide<Picture>(
  typeId: string,
  seed: string,
  headline: string,
  convert: (image: SvgImage) => Promise<Picture>,
): Promise<Omit<ExportedScreen<Picture>, 'topic'>> {
  const generate = await PROBLEM_TYPES.find(({ id }) => id === typeId)?.load()
  if (generate === undefined) throw new Error(`there is no problem type named “${typeId}”.`)
  const problem = withoutProblemHints(generate(seed ? Number(seed) : findSeedToContinue(typeId)))
  const { rules, code, partsTitle, parts } = problem
  const draw = async (figure: ProblemFigure) => ({
    picture: await convert({ svg: formatFigureSvg(figure), width: figure.width, height: figure.height }),
    altText: figure.description,
  })
  const answers = parts.map(
    (part) => `*${formatLabeledValue(part.label, formatCorrectAnswerAsInputText(part))}.* ${part.explanation}`,
  )
  return {
    headline,
    ...(await draw(problem.draw())),
    answerFigure: await draw(drawProblemSolution(problem)),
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
