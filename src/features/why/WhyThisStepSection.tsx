import { useMemo } from 'react'
import { useCurrentPanel } from '../../store/panel.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { mainSession, SessionStoreContext, useLoadedRun } from '../../store/session/session.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import { describeDirectCause } from './directCause.ts'
import { useCauseAnalyzer } from './useCauseAnalyzer.ts'
import styles from './WhyThisStepSection.module.css'
import { toggleWhyPanel } from './whyStore.ts'

/** Shows the direct cause of the current step, with a button that opens the whole chain of causes. */
export function WhyThisStepSection() {
  return (
    <section className={styles.block} aria-label="Why this step?" data-why-block>
      <header>
        <h2>Why this step?</h2>
        <OpenWhyPanelButton label="Show all causes" />
      </header>
      {/* In the lab that combines all systems, the cause may be in another system than the one on screen. So it is looked up in the whole run. */}
      <SessionStoreContext value={mainSession}>
        <CauseInWholeRun />
      </SessionStoreContext>
    </section>
  )
}

function CauseInWholeRun() {
  const opened = useLoadedRun()
  return opened && <Cause opened={opened} />
}

function Cause({ opened }: { opened: LoadedRun }) {
  const { recording, protocol, frame } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const causes = useCauseAnalyzer(opened)
  const step = frame.last
  const sentence = useMemo(
    () => describeDirectCause(step, { causes, recording, names: protocol, scenario }),
    [step, causes, recording, protocol, scenario],
  )
  return <NarrationWithoutAriaLive sentence={sentence} />
}

function OpenWhyPanelButton({ label }: { label: string }) {
  const isOpen = useCurrentPanel(({ id }) => id === 'Why')
  return (
    <button
      type="button"
      className={styles.opener}
      aria-expanded={isOpen}
      title="Show the causes and effects of this step, and the glossary (Y)"
      data-asks-why
      onClick={toggleWhyPanel}
    >
      {label}
    </button>
  )
}
