import { ArrowRight, Play } from 'lucide-react'
import { useDeferredValue, useMemo } from 'react'
import { slowRequestProbability } from '../../../../experiments/tiers/loadTest.ts'
import { integersFromOneTo } from '../../../../protocols/tiers/names.ts'
import { formatLinkToScenarioStart } from '../../../../store/url/link.ts'
import type { ChartModel } from '../../../../ui/chart/chartModel.ts'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import buttons from '../../../../ui/controls/Button.module.css'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { CalculatorPage, CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { formatChanceOfSlowRequest, formatSlowestServerHeadline } from './headline.ts'
import { SampledRequestRows } from './SampledRequestRows.tsx'
import styles from './Slowest.module.css'
import {
  isSlowReply,
  pickExampleRequest,
  type SampledRequest,
  SLOW_REPLY_PROBABILITY,
  simulateSampleRequests,
} from './sampleRequests.ts'
import { FAN_OUT_SLIDER_VALUES, slowestServerUrlCodec } from './urlState.ts'

const MAX_FAN_OUT = Math.max(...FAN_OUT_SLIDER_VALUES)

const pointAt = (fanOut: number): [number, number] => [
  fanOut,
  100 * slowRequestProbability({ slow: SLOW_REPLY_PROBABILITY, fanOut }),
]

/** Returns a chart of the chance of a slow request for every fan-out, with the chosen fan-out marked. */
function chanceOfSlowRequestChart(fanOut: number): ChartModel {
  return {
    title: 'Chance of a slow request',
    x: { label: 'Servers per request (k)', scale: 'linear', from: 0, to: MAX_FAN_OUT },
    y: { label: 'Slow requests', scale: 'linear', from: 0, to: 100, text: (percent) => `${Math.round(percent)}%` },
    curves: [
      { name: 'Chance', shape: 'line', tone: 'now', mark: 0, points: integersFromOneTo(MAX_FAN_OUT).map(pointAt) },
      createVerticalLine(`k = ${fanOut}`, fanOut),
    ],
  }
}

/** The first lesson of the lab: the more servers a request needs, the more often one of them is slow. */
export function SlowestServerPage(props: LabPageProps) {
  const [{ fanOut: chosenFanOut }, set] = usePageState(props, slowestServerUrlCodec)
  // The figure uses a deferred value, so that the slider stays responsive while the requests are simulated.
  const fanOut = useDeferredValue(chosenFanOut)
  const requests = useMemo(() => simulateSampleRequests(fanOut), [fanOut])
  const example = pickExampleRequest(requests)
  return (
    <CalculatorPage
      title="The slowest of k servers"
      sentence={formatSlowestServerHeadline(fanOut)}
      figure={(size) => <SampledRequestRows requests={requests} size={size} />}
      table={
        <DataTable
          caption="Simulated requests"
          omitIfEmpty
          titles={['Request', 'Slow replies', 'Slowest reply (ms)']}
          rows={requests.map(({ number, replies_ms, slowest_ms }) => [
            number,
            replies_ms.filter(isSlowReply).length,
            Math.round(slowest_ms),
          ])}
        />
      }
      tools={
        <div className={styles.slider} data-key-object>
          <DiscreteValueSlider
            letter="k"
            description="servers per request"
            stops={FAN_OUT_SLIDER_VALUES}
            value={chosenFanOut}
            onChange={(fanOut) => set({ fanOut })}
          />
        </div>
      }
      actions={
        <>
          <a
            className={`${buttons.button} ${buttons.solid} ${styles.link}`}
            href={`#${formatLinkToScenarioStart(example.scenario, undefined, 'keySteps')}`}
            data-aside
          >
            <Play size={16} />
            Watch request {example.number}
          </a>
          <a className={`${buttons.button} ${styles.link}`} href="#/tiers/tiers-hedged" data-aside>
            Next: Hedged requests
            <ArrowRight size={16} />
          </a>
        </>
      }
      isSidebarOptional
      sidebar={<SlowestServerSidebar fanOut={fanOut} requests={requests} />}
    />
  )
}

function SlowestServerSidebar({ fanOut, requests }: { fanOut: number; requests: readonly SampledRequest[] }) {
  const chart = useMemo(() => chanceOfSlowRequestChart(fanOut), [fanOut])
  const fastChance = 1 - SLOW_REPLY_PROBABILITY
  return (
    <>
      <CalculatorSection title="Chance of a slow request" showInPresenterMode>
        <output className={styles.value} data-value="chance">
          {formatChanceOfSlowRequest(fanOut)}
        </output>
        <p>
          Each reply is fast with probability {fastChance}. A request is fast only if all its replies are fast. So it is
          slow with probability 1&nbsp;−&nbsp;{fastChance}
          <sup>{fanOut}</sup>.
        </p>
      </CalculatorSection>
      <CalculatorSection title="Slow requests in the figure">
        <output className={styles.value} data-value="sample">
          {requests.filter(({ isSlow }) => isSlow).length} of {requests.length}
        </output>
        <p>The requests are a small random sample, so their share can differ from the exact chance.</p>
      </CalculatorSection>
      <CalculatorSection title="More servers make more requests slow">
        <InteractiveChart chart={chart} height={190} small />
        <p>This effect of rare slow replies is called tail latency.</p>
      </CalculatorSection>
    </>
  )
}
