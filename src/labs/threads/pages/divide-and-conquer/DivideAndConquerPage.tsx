import { createRecord } from '../../../../engine/text/collections.ts'
import {
  countLetterInParts,
  type PartialAndTotalLetterCounts,
  SAMPLE_TEXT_FOR_LETTER_COUNT,
} from '../../../../page-models/threads/divide-and-conquer/letterCount.ts'
import {
  DIVIDE_AND_CONQUER_PHASES,
  DIVIDE_AND_CONQUER_WORKER_COUNTS,
  type DivideAndConquerSettings,
  divideAndConquerUrlCodec,
  LETTER_CHOICES_FOR_COUNTING,
} from '../../../../page-models/threads/divide-and-conquer/urlState.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { DivideAndConquerFigure } from './DivideAndConquerFigure.tsx'

const WORKER_OPTIONS = createRecord(DIVIDE_AND_CONQUER_WORKER_COUNTS, (count) => `${count} workers`)
const LETTER_OPTIONS = createRecord(LETTER_CHOICES_FOR_COUNTING, (letter) => `Count “${letter}”`)

function describePhase(
  { phase, workers, letter }: DivideAndConquerSettings,
  { total }: PartialAndTotalLetterCounts,
): string {
  return {
    partition: `To count the letter “${letter}” in a text, first *partition* the text into ${workers} parts, one for each worker.`,
    compute: `Each worker counts the letter “${letter}” in its own part. The workers share no data, so they can run *in parallel*.`,
    combine: `The last step *combines* the ${workers} partial results: the text contains the letter “${letter}” ${total} times.`,
  }[phase]
}

/** The page about divide and conquer. Workers count a letter in parts of a text, and their counts are added up. */
export function DivideAndConquerPage(props: LabPageProps) {
  const [settings, set] = usePageState(props, divideAndConquerUrlCodec)
  const { phase, workers, letter } = settings
  const result = countLetterInParts(SAMPLE_TEXT_FOR_LETTER_COUNT, letter, workers)
  return (
    <CalculatorPage
      title="Divide and conquer"
      sentence={describePhase(settings, result)}
      figure={() => <DivideAndConquerFigure settings={settings} result={result} />}
      table={
        <DataTable
          caption={`Occurrences of the letter “${letter}”`}
          titles={['Part', 'Text', 'Count']}
          rows={[
            ...result.parts.map(({ lines, count }, i) => [
              `w${i + 1}`,
              lines.join(' '),
              phase === 'partition' ? '?' : count,
            ]),
            ['Result', 'The whole text', phase === 'combine' ? result.total : '?'],
          ]}
        />
      }
      tools={
        <>
          <SegmentedControl
            label="Phase"
            options={DIVIDE_AND_CONQUER_PHASES}
            value={phase}
            onChange={(to) => set({ phase: to })}
          />
          <SegmentedControl<string>
            label="Workers"
            options={WORKER_OPTIONS}
            value={String(workers)}
            onChange={(to) => set({ workers: Number(to) })}
          />
          <SegmentedControl<string>
            label="Letter"
            options={LETTER_OPTIONS}
            value={letter}
            onChange={(to) => set({ letter: to })}
          />
        </>
      }
    />
  )
}
