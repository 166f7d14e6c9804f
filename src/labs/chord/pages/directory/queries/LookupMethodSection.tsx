import { formatWithSeparators } from '../../../../../engine/text/plural.ts'
import { say } from '../../../../../narration/sentence.ts'
import {
  type InjectedLookupFault,
  LOG2_NODE_COUNT_LIMITS,
  LOOKUP_METHODS,
  type LookupMethod,
  type LookupMethodSectionState,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import { Button } from '../../../../../ui/controls/Button.tsx'
import { useScreenToggles } from '../../../../../ui/page/useScreenToggles.ts'
import type { KeyDirectoryPageSectionProps } from '../DirectoryPageLayout.tsx'
import { DirectoryPageLayout } from '../DirectoryPageLayout.tsx'
import { DirectoryPageStepBar } from '../DirectoryPageStepBar.tsx'
import bar from '../Toolbar.module.css'
import { findLookupMethodTourStep, LOOKUP_METHOD_TOUR_STEPS, narrateLookupMethod } from './designSteps.ts'
import { LookupFigureLegendIcon, LookupMethodFigure } from './LookupMethodFigure.tsx'
import styles from './LookupMethodSection.module.css'
import { LOOKUP_METHOD_TITLES, LookupMethodTable } from './LookupMethodTable.tsx'
import { useLookupMeasurements } from './useLookupMeasurements.ts'

const FAULT_BUTTONS = [
  ['crashed', 'Crash a machine', 'Crash the first machine on the path of the example query (the blue line)'],
  ['wrecked', 'Corrupt fingers', 'Point every finger to a random node. Successors stay correct.'],
] as const

/**
 * Compares a central directory with two distributed lookup designs (CS162 slides 11 and 12) by measuring them in the
 * simulator.
 */
export function LookupMethodSection({
  state,
  onState,
  onPart,
}: KeyDirectoryPageSectionProps<LookupMethodSectionState>) {
  const { power, design, trouble } = state
  const { pairs, progress, isCurrent } = useLookupMeasurements(state)
  const pair = isCurrent(design) ? pairs[design] : undefined
  const isMeasured = LOOKUP_METHODS.every(isCurrent)
  const { comparison: isCompared = true } = useScreenToggles()
  const step = findLookupMethodTourStep(state)
  const edit = (fields: Partial<LookupMethodSectionState>) => onState({ ...state, ...fields })
  const goToStep = (to: number) => {
    const next = LOOKUP_METHOD_TOUR_STEPS[to]
    if (next) edit({ design: next.design, trouble: next.trouble })
  }
  const toggleFault = (fault: InjectedLookupFault) => {
    if (trouble === fault) edit({ trouble: 'none' })
    else edit({ design: fault === 'wrecked' ? 'fingers' : design, trouble: fault })
  }
  return (
    <DirectoryPageLayout
      part="queries"
      onPart={onPart}
      sentence={pair ? narrateLookupMethod(state, pair.now, pair.base) : say`Running queries to measure each design…`}
      steps={<DirectoryPageStepBar label="Designs" steps={LOOKUP_METHOD_TOUR_STEPS} current={step} onGo={goToStep} />}
      bar={
        <>
          <label className={bar.field}>
            Nodes
            <input
              type="range"
              data-own-keys
              {...LOG2_NODE_COUNT_LIMITS}
              value={power}
              aria-valuetext={`${2 ** power} nodes`}
              onChange={({ target }) => edit({ power: Number(target.value) })}
            />
            <output className={styles.nodes}>{formatWithSeparators(2 ** power)}</output>
          </label>
          <progress
            className={styles.progress}
            aria-label="Measuring"
            max={1}
            value={progress ?? 1}
            hidden={progress === undefined}
          />
          <span className={bar.grow} />
          <span className={bar.group}>
            {FAULT_BUTTONS.map(([fault, label, title]) => (
              <Button
                key={fault}
                weight={trouble === fault ? 'solid' : 'plain'}
                aria-pressed={trouble === fault}
                title={title}
                onClick={() => toggleFault(fault)}
              >
                {label}
              </Button>
            ))}
          </span>
        </>
      }
    >
      <div
        className={`${styles.part} ${isCompared ? '' : styles.alone}`}
        data-measured={isMeasured}
        aria-busy={!isMeasured}
      >
        <p className={styles.legend} hidden={!isCompared && trouble === 'crashed'}>
          The blue line is the path of one query, from its start <LookupFigureLegendIcon kind="from" /> to its key{' '}
          <LookupFigureLegendIcon kind="key" />.{isCompared && ' Bars show each node’s share of all queries.'}
        </p>
        <div className={styles.figures}>
          {(isCompared ? LOOKUP_METHODS : [design]).map((item) => (
            <section
              key={item}
              className={`${styles.design} ${item === design ? styles.selected : ''}`}
              aria-label={LOOKUP_METHOD_TITLES[item]}
            >
              <h2>
                <button
                  type="button"
                  aria-pressed={item === design}
                  data-design={item}
                  onClick={() => edit({ design: item })}
                >
                  {LOOKUP_METHOD_TITLES[item]}
                </button>
              </h2>
              <LookupMethodFigure
                hasBars={isCompared}
                measured={pairs[item]?.now}
                label={describeFigure(item, 2 ** power, trouble)}
              />
            </section>
          ))}
        </div>
        {isCompared && <LookupMethodTable pairs={pairs} selected={design} />}
      </div>
    </DirectoryPageLayout>
  )
}

function describeFigure(design: LookupMethod, nodes: number, trouble: InjectedLookupFault): string {
  const crashNote = trouble === 'crashed' ? ', one machine crashed' : ''
  return `${LOOKUP_METHOD_TITLES[design]}, ${nodes} nodes${crashNote}. Bars outside the ring show each node’s share of the queries.`
}
