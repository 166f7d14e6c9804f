import { type BezierCurve, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { InputSplitViewModel } from '../model/inputSplits.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import type { PositionedWordOrPair } from './text/boxText.ts'
import { layOutSplitText } from './text/splitText.ts'

interface EmittedPairToken extends PositionedWordOrPair {
  /** The word of the split that became this pair, if the figure shows that word. */
  readonly word?: PixelRect | undefined
}

/**
 * Gives each pair of a map task the place in the split where it comes from. In a word count, the nth pair of a key comes
 * from the nth occurrence of that word. Any other pair comes from the middle of the split.
 */
export function findOriginsOfPairs(
  pairs: readonly PositionedWordOrPair[],
  { split, shape }: { split: InputSplitViewModel | undefined; shape: JobViewModel['shape'] },
  layout: JobLayout,
): readonly EmittedPairToken[] {
  const box = split && findJobFigureBox(layout, 'split', split.index)
  if (pairs.length === 0 || !split || !box) return pairs
  const isWordCount = shape.own === undefined && shape.recorded === undefined
  const unused = isWordCount
    ? layOutSplitText(split, shape.map, box, layout).words.flatMap((word) => word.keys.map((key) => ({ key, word })))
    : []
  return pairs.map((pair) => {
    if (!pair.pill) return pair
    const at = unused.findIndex(({ key }) => key === pair.keys[0])
    const word = at < 0 ? undefined : unused.splice(at, 1)[0]?.word
    return { ...pair, word, origin: word ?? rectCenter(box) }
  })
}

/** The curve passes below the word and the pair, so that it crosses as little text as possible. */
export function curveFromWordToPair(word: PixelRect, pair: PixelRect): BezierCurve {
  const from = { x: rectCenter(word).x, y: word.y + word.height }
  const to = { x: rectCenter(pair).x, y: pair.y + pair.height + 1 }
  const y = Math.max(from.y, to.y) + 18
  return { from, control: { x: from.x + 24, y }, control2: { x: to.x - 32, y }, to }
}
