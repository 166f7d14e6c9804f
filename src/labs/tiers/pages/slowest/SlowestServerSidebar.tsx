import { useMemo } from 'react'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { formatSlowChance } from './headline.ts'
import styles from './Slowest.module.css'
import { type SampledRequest, SLOW_REPLY_PROBABILITY } from './sampleRequests.ts'
import { slowChanceChart } from './slowChanceChart.ts'

export function SlowestServerSidebar({ fanOut, requests }: { fanOut: number; requests: readonly SampledRequest[] }) {
  const chart = useMemo(() => slowChanceChart(fanOut), [fanOut])
  const fastChance = 1 - SLOW_REPLY_PROBABILITY
  return (
    <>
      <CalculatorSection title="Chance of a slow request" showInPresenterMode>
        <output className={styles.value} data-value="chance">
          {formatSlowChance(fanOut)}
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
