import type { ComponentType } from 'react'
import { formatCount, formatWithSeparators } from '../../../../engine/text/plural.ts'
import {
  CRASHED_NODE_PERCENTAGES,
  getLookupSuccessPercent,
  LOOKUP_SUCCESS_PAGE_NODE_COUNT,
  LOOKUPS_PER_CURVE_POINT,
  type LookupSuccessCurve,
  measureLookupSuccessCurves,
} from '../../../../page-models/chord/lookup-success/successCurves.ts'
import { lookupSuccessUrlCodec } from '../../../../page-models/chord/lookup-success/urlState.ts'
import { ChartTable } from '../../../../ui/chart/ChartTable.tsx'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { CalculatorPage, CalculatorSection, LabeledValueList } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { buildLookupSuccessChart } from './chart.ts'

/** Measures the curves while the page loads, so that the page never appears with an empty chart. */
export async function loadLookupSuccessPage(): Promise<ComponentType<LabPageProps>> {
  const curves = await measureLookupSuccessCurves()
  return (props) => <LookupSuccessPage {...props} curves={curves} />
}

/** Shows how the length of the successor list affects lookups after many nodes crash at once (CS162 slide 30). */
function LookupSuccessPage({ curves, ...props }: LabPageProps & { curves: readonly LookupSuccessCurve[] }) {
  const [{ crashed }, set] = usePageState(props, lookupSuccessUrlCodec)
  const select = (percentage: number) => set({ crashed: percentage })
  const chart = buildLookupSuccessChart(curves)
  const markedChart = { ...chart, curves: [...chart.curves, createVerticalLine(`${crashed}% crashed`, crashed)] }
  const [shortest, longest] = [curves[0], curves.at(-1)] as [LookupSuccessCurve, LookupSuccessCurve]
  const formatResult = (curve: LookupSuccessCurve) => `${getLookupSuccessPercent(curve, crashed)}%`
  return (
    <CalculatorPage
      title="Successor lists and crashes"
      sentence={`When ${crashed}% of the nodes crash, *${formatResult(longest)} of the lookups* are correct with k = ${longest.successors} successors per node, and ${formatResult(shortest)} with k = ${shortest.successors}.`}
      figure={({ height }) => (
        <InteractiveChart chart={markedChart} height={height} choice={{ x: crashed, choose: select }} />
      )}
      table={<ChartTable chart={chart} />}
      tools={null}
      sidebar={
        <>
          <CalculatorSection title="Settings" hasMainSettings>
            <DiscreteValueSlider
              letter="p"
              description="Crashed nodes"
              stops={CRASHED_NODE_PERCENTAGES}
              value={crashed}
              text={`${crashed}%`}
              onChange={select}
            />
          </CalculatorSection>
          <CalculatorSection title={`Correct lookups, ${crashed}% crashed`} showInPresenterMode>
            <LabeledValueList
              rows={curves
                .toReversed()
                .map((curve) => [`k = ${formatCount(curve.successors, 'successor')}`, formatResult(curve)])}
            />
          </CalculatorSection>
          <CalculatorSection title="How this is measured">
            <p>
              Each curve comes from a simulated ring of {formatWithSeparators(LOOKUP_SUCCESS_PAGE_NODE_COUNT)} nodes
              with finger tables. Random nodes crash, and no stabilization runs. Each point is the result of{' '}
              {LOOKUPS_PER_CURVE_POINT} lookups of random keys. A lookup is correct if it finds the first live node at
              or after the key. <a href="#/chord/experiments/failures">Measure other rings</a>
            </p>
          </CalculatorSection>
        </>
      }
    />
  )
}
