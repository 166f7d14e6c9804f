import { ArrowRight, Play } from 'lucide-react'
import { useDeferredValue, useMemo } from 'react'
import type { Scenario } from '../../../../engine/scenario/scenario.ts'
import { formatLink } from '../../../../store/url/link.ts'
import buttons from '../../../../ui/controls/Button.module.css'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { useUrlErrorNotice } from '../../../../ui/page/useUrlErrorNotice.ts'
import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import { PlainDataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { slowestPageHeadline } from './headline.ts'
import { SampledRequestRows } from './SampledRequestRows.tsx'
import styles from './Slowest.module.css'
import { SlowestServerSidebar } from './SlowestServerSidebar.tsx'
import { isSlowReply, pickExampleRequest, sampleRequests } from './sampleRequests.ts'
import { FAN_OUT_SLIDER_STOPS, fanOutFromUrl, formatFanOutUrl, parseSlowestPageUrl } from './urlState.ts'

const pathOf = (scenario: Scenario) =>
  formatLink(
    {
      source: { builtIn: undefined },
      scenario,
      tree: { branches: [{ origin: undefined }] },
      branch: 0,
      cursor: 0,
    },
    undefined,
    'beats',
  )

/** The first lesson of the lab: the more servers a request needs, the more often one of them is slow. */
export function SlowestServerPage({ urlState, saveUrlState }: LabPageProps) {
  const [chosenFanOut, setFanOut] = useUrlState(urlState, saveUrlState, fanOutFromUrl, formatFanOutUrl)
  useUrlErrorNotice(urlState, parseSlowestPageUrl)
  // Deferred, so that simulating the sample does not block the slider.
  const fanOut = useDeferredValue(chosenFanOut)
  const requests = useMemo(() => sampleRequests(fanOut), [fanOut])
  const example = pickExampleRequest(requests)
  return (
    <CalculatorPage
      title="The slowest of k servers"
      sentence={slowestPageHeadline(fanOut)}
      figure={(size) => <SampledRequestRows requests={requests} size={size} />}
      table={
        <PlainDataTable
          caption="Simulated requests"
          titles={['Request', 'Slow replies', 'Slowest reply (ms)']}
          rows={requests.map(({ number, replies_ms, slowest_ms }) => [
            number,
            replies_ms.filter(isSlowReply).length,
            Math.round(slowest_ms),
          ])}
        />
      }
      tools={
        <>
          <div className={styles.slider} data-key-object>
            <ParameterSlider
              letter="k"
              description="servers per request"
              min={0}
              max={FAN_OUT_SLIDER_STOPS.length - 1}
              value={FAN_OUT_SLIDER_STOPS.indexOf(chosenFanOut)}
              text={String(chosenFanOut)}
              onChange={(stop) => setFanOut((old) => FAN_OUT_SLIDER_STOPS[stop] ?? old)}
            />
          </div>
          <a
            className={`${buttons.button} ${buttons.solid} ${styles.link}`}
            href={`#${pathOf(example.scenario)}`}
            data-aside
          >
            <Play size={16} aria-hidden="true" />
            Watch request {example.number}
          </a>
          <a className={`${buttons.button} ${styles.link}`} href="#/tiers/tiers-hedged" data-aside>
            Next: Hedged requests
            <ArrowRight size={16} aria-hidden="true" />
          </a>
        </>
      }
      sidebar={<SlowestServerSidebar fanOut={fanOut} requests={requests} />}
    />
  )
}
