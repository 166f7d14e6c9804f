import { type ReactNode, useState } from 'react'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import type { WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import { findChosenQuorums } from '../../../experiments/quorum/sliders/sliderScenario.ts'
import { findLeastOverlappingQuorums, SHOPPING_CART_NAMES } from '../../../experiments/quorum/sliders/worstCase.ts'
import { currentKeyStepHeadline } from '../../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { useView } from '../../../store/view.ts'
import { useIsChangingSettings } from '../../../ui/page/useScreenToggles.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import {
  type QuorumCalculatorSettings,
  quorumCalculatorUrlCodec,
  withQuorumParameters,
} from '../pages/explore/exploreSettings.ts'
import { CART_TOGGLE, TRADEOFFS_TOGGLE } from '../toggles.ts'
import { useQuorumRun } from '../typedRun.ts'
import { QuorumTradeoffView } from './QuorumTradeoffView.tsx'
import {
  openAndPlayWorstCase,
  rerunWithChosenQuorums,
  rerunWithResizedQuorums,
  watchQuorumSliderRun,
} from './sliderRun.ts'
import { formatChosenQuorumsHeadline } from './sliderText.ts'

const SIZE_NAMES = ['n', 'w', 'r'] as const

/** The first screen of the lab. The open run stores N, W, R and the quorums, so a link and Undo include them. */
export function QuorumSliderScreen({ topicLine }: { topicLine: ReactNode }) {
  const opened = useQuorumRun()
  const names = useView(({ toggles }) => (toggles[CART_TOGGLE.name] ? SHOPPING_CART_NAMES : undefined))
  const showsTradeoffs = useView(({ toggles }) => toggles[TRADEOFFS_TOGGLE.name] ?? TRADEOFFS_TOGGLE.on)
  // The "What if…" list takes the column of the tradeoffs.
  const isListOpen = useIsChangingSettings()
  const [details, setDetails] = useState(quorumCalculatorUrlCodec.defaults)
  const [hasClicked, setHasClicked] = useState(false)
  if (opened === undefined) return null
  const { n, w, r } = opened.scenario.config
  const settings = withQuorumParameters(details, { n, w, r })
  // In a lecture, show the key step's headline. Once a slider has moved, the generated headline replaces it.
  const lectureHeadline = lectureKeyStepsOf(opened) && currentKeyStepHeadline(opened)
  const pair = findChosenQuorums(opened.scenario)
  const { write, read } = findLeastOverlappingQuorums(settings)
  const isDefault = haveSameJsonText([pair.write, pair.read], [write, read])
  // Clicks may lead back to the default quorums, which are then still the user's choice.
  const chosen = settings.lost === 0 && (!isDefault || (hasClicked && !lectureHeadline)) ? pair : undefined

  function choose(to: WriteAndReadQuorumPair): void {
    setHasClicked(true)
    rerunWithChosenQuorums(to)
  }

  function change(to: QuorumCalculatorSettings): void {
    setHasClicked(false)
    setDetails(to)
    const changed = SIZE_NAMES.filter((name) => to[name] !== settings[name])
    if (changed.length > 0) rerunWithResizedQuorums(Object.fromEntries(changed.map((name) => [name, to[name]])))
  }

  return (
    <QuorumTradeoffView
      settings={settings}
      maxN={MAX_REPLICAS_ON_SLIDER}
      topicLine={topicLine}
      headline={chosen ? formatChosenQuorumsHeadline(opened, names) : settings.lost === 0 ? lectureHeadline : undefined}
      chosen={chosen}
      onChoose={choose}
      names={names}
      showsTradeoffs={showsTradeoffs && !isListOpen}
      onChange={change}
      // No replica loses its disk in the open run.
      onWatch={settings.lost === 0 ? watchQuorumSliderRun : () => openAndPlayWorstCase(settings)}
    />
  )
}
