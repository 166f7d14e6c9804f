import { type ReactNode, useState } from 'react'
import { currentKeyStepHeadline } from '../../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { useView } from '../../../store/view.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import {
  type QuorumCalculatorSettings,
  quorumCalculatorUrlCodec,
  withQuorumParameters,
} from '../pages/explore/exploreSettings.ts'
import { CART_TOGGLE, TRADEOFFS_TOGGLE } from '../toggles.ts'
import { useQuorumRun } from '../typedRun.ts'
import { QuorumTradeoffView } from './QuorumTradeoffView.tsx'
import { openAndPlayWorstCase, rerunWorstCaseWithQuorumSizes, watchWorstCaseQuorumRun } from './sliderRun.ts'
import { SHOPPING_CART_NAMES } from './worstCase.ts'

const SIZE_NAMES = ['n', 'w', 'r'] as const

/** The first screen of the lab. The open run stores N, W and R, so a link and Undo include them. */
export function QuorumSliderScreen({ topicLine }: { topicLine: ReactNode }) {
  const opened = useQuorumRun()
  const names = useView(({ toggles }) => (toggles[CART_TOGGLE.name] ? SHOPPING_CART_NAMES : undefined))
  const showsTradeoffs = useView(({ toggles }) => toggles[TRADEOFFS_TOGGLE.name] ?? TRADEOFFS_TOGGLE.on)
  const [details, setDetails] = useState(quorumCalculatorUrlCodec.defaults)
  if (opened === undefined) return null
  const { n, w, r } = opened.scenario.config
  const settings = withQuorumParameters(details, { n, w, r })

  function change(to: QuorumCalculatorSettings): void {
    setDetails(to)
    const changed = SIZE_NAMES.filter((name) => to[name] !== settings[name])
    if (changed.length > 0)
      rerunWorstCaseWithQuorumSizes(Object.fromEntries(changed.map((name) => [name, to[name]])), 0)
  }

  return (
    <QuorumTradeoffView
      settings={settings}
      maxN={MAX_REPLICAS_ON_SLIDER}
      topicLine={topicLine}
      // In a lecture, show the key step's headline. Once a slider has moved, the generated headline replaces it.
      headline={settings.lost === 0 ? lectureKeyStepsOf(opened) && currentKeyStepHeadline(opened) : undefined}
      names={names}
      showsTradeoffs={showsTradeoffs}
      onChange={change}
      // No replica loses its disk in the open run.
      onWatch={settings.lost === 0 ? watchWorstCaseQuorumRun : () => openAndPlayWorstCase(settings)}
    />
  )
}
