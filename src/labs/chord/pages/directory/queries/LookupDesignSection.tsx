import { type Sentence, say } from '../../../../../engine/kernel/role.ts'
import { Button } from '../../../../../ui/controls/Button.tsx'
import { DirectoryPageFrame, type DirectorySection } from '../DirectoryPageFrame.tsx'
import { DirectoryStepBar } from '../DirectoryStepBar.tsx'
import { LOOKUP_DESIGNS, type LookupDesignState, type LookupFault, NODE_COUNT_EXPONENTS } from '../directoryState.ts'
import bar from '../Toolbar.module.css'
import { findLookupDesignStep, LOOKUP_DESIGN_STEPS, narrateLookupDesign } from './designSteps.ts'
import { LookupDesignFigure, QueryLegendIcon } from './LookupDesignFigure.tsx'
import styles from './LookupDesignSection.module.css'
import { LOOKUP_DESIGN_TITLES, LookupDesignTable } from './LookupDesignTable.tsx'
import { type LookupMeasurementPair, useLookupMeasurements } from './useLookupMeasurements.ts'

const FAULT_BUTTONS = [
  ['crashed', 'Crash a machine', 'Crash the first machine on the path of the example query (the blue line)'],
  ['wrecked', 'Corrupt fingers', 'Point every finger to a random node. Successors stay correct.'],
] as const

/**
 * Compares a central directory with two distributed lookup designs (CS162 slides 11 and 12) by measuring them in the
 * simulator.
 */
export function LookupDesignSection({
  state,
  onState,
  onPart,
}: {
  state: LookupDesignState
  onState(state: LookupDesignState): void
  onPart(part: DirectorySection): void
}) {
  const { power, design, trouble } = state
  const { pairs, progress, isCurrent } = useLookupMeasurements(state)
  const step = findLookupDesignStep(state)
  const goToStep = (to: number) => {
    const next = LOOKUP_DESIGN_STEPS[to]
    if (next) onState({ ...state, design: next.design, trouble: next.trouble })
  }
  const toggleFault = (fault: LookupFault) => {
    if (trouble === fault) onState({ ...state, trouble: 'none' })
    else onState({ ...state, design: fault === 'wrecked' ? 'fingers' : design, trouble: fault })
  }
  return (
    <DirectoryPageFrame
      part="queries"
      onPart={onPart}
      sentence={narrate(state, isCurrent(design) ? pairs[design] : undefined)}
      steps={<DirectoryStepBar label="Designs" steps={LOOKUP_DESIGN_STEPS} current={step} onGo={goToStep} />}
      bar={
        <>
          <NodeCountSlider power={power} onPower={(to) => onState({ ...state, power: to })} />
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
      <div className={styles.part} data-measured={LOOKUP_DESIGNS.every(isCurrent)}>
        <p className={styles.legend}>
          The blue line is the path of one query, from its start <QueryLegendIcon kind="from" /> to its key{' '}
          <QueryLegendIcon kind="key" />. Bars show each node’s share of all queries.
        </p>
        <div className={styles.figures}>
          {LOOKUP_DESIGNS.map((item) => (
            <section
              key={item}
              className={`${styles.design} ${item === design ? styles.selected : ''}`}
              aria-label={LOOKUP_DESIGN_TITLES[item]}
            >
              <h2>
                <button
                  type="button"
                  aria-pressed={item === design}
                  data-design={item}
                  onClick={() => onState({ ...state, design: item })}
                >
                  {LOOKUP_DESIGN_TITLES[item]}
                </button>
              </h2>
              <LookupDesignFigure measured={pairs[item]?.now} label={describeFigure(item, 2 ** power, trouble)} />
            </section>
          ))}
        </div>
        <LookupDesignTable pairs={pairs} selected={design} />
      </div>
    </DirectoryPageFrame>
  )
}

/** @param pair the measurements for the current state, or undefined while they are running. */
function narrate(state: LookupDesignState, pair: LookupMeasurementPair | undefined): Sentence {
  return pair ? narrateLookupDesign(state, pair.now, pair.base) : say`Running queries to measure each design…`
}

function describeFigure(design: LookupDesignState['design'], nodes: number, trouble: LookupFault): string {
  const state = trouble === 'crashed' ? ', one machine crashed' : ''
  return `${LOOKUP_DESIGN_TITLES[design]}, ${nodes} nodes${state}. Bars outside the ring show each node’s share of the queries.`
}

/** Sets the number of nodes to a power of two. */
function NodeCountSlider({ power, onPower }: { power: number; onPower(power: number): void }) {
  return (
    <label className={bar.field}>
      Nodes
      <input
        type="range"
        data-own-keys
        min={NODE_COUNT_EXPONENTS.min}
        max={NODE_COUNT_EXPONENTS.max}
        value={power}
        aria-valuetext={`${2 ** power} nodes`}
        onChange={({ target }) => onPower(Number(target.value))}
      />
      <output className={styles.nodes}>{(2 ** power).toLocaleString('en')}</output>
    </label>
  )
}
