import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { QuorumTradeoffView } from '../../sliders/QuorumTradeoffView.tsx'
import { openAndPlayWorstCase } from '../../sliders/sliderRun.ts'
import { namesDetailSetting, QUORUM_CALCULATOR_N_LIMITS, quorumCalculatorUrlCodec } from './exploreSettings.ts'

const INVALID_URL_NOTICE = { title: 'This link has invalid settings' }

/** The sliders without a run. The URL stores all settings, and N can exceed the simulator's limit. */
export function QuorumCalculatorPage(props: LabPageProps) {
  const [settings, change] = usePageState(props, quorumCalculatorUrlCodec, INVALID_URL_NOTICE)
  return (
    <QuorumTradeoffView
      settings={settings}
      maxN={QUORUM_CALCULATOR_N_LIMITS.most}
      opensDetails={namesDetailSetting(props.urlState)}
      onChange={change}
      onWatch={() => openAndPlayWorstCase(settings)}
    />
  )
}
