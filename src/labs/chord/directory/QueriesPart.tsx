import { type Sentence, say } from '../../../engine/kernel/role.ts'
import { Button } from '../../../ui/Button.tsx'
import bar from './Bar.module.css'
import { DesignFigure, Sign } from './DesignFigure.tsx'
import { DesignTable, TITLES } from './DesignTable.tsx'
import { PageFrame, type Part } from './PageFrame.tsx'
import { DESIGNS, POWERS, type QueriesPlace, type Trouble } from './place.ts'
import styles from './QueriesPart.module.css'
import { StepRow } from './StepRow.tsx'
import { queriesSentence, SCENES, sceneOf } from './scenes.ts'
import { type Pair, useMeasured } from './useMeasured.ts'
import { useRowKeys } from './useRowKeys.ts'

/**
 * Compares a central directory with two distributed lookup designs (CS162 slides 11 and 12) by measuring them in the
 * simulator.
 */
export function QueriesPart({
  place,
  onPlace,
  onPart,
}: {
  place: QueriesPlace
  onPlace(place: QueriesPlace): void
  onPart(part: Part): void
}) {
  const { power, design, trouble } = place
  const { pairs, progress, isCurrent } = useMeasured(place)
  const scene = sceneOf(place)
  const go = (to: number) => {
    const next = SCENES[to]
    if (next) onPlace({ ...place, design: next.design, trouble: next.trouble })
  }
  useRowKeys(scene, SCENES.length - 1, go)
  return (
    <PageFrame
      part="queries"
      onPart={onPart}
      sentence={sentence(place, isCurrent(design) ? pairs[design] : undefined)}
      steps={<StepRow label="Designs" steps={SCENES} current={scene} onGo={go} />}
      bar={
        <>
          <Nodes power={power} onPower={(to) => onPlace({ ...place, power: to })} />
          <progress
            className={styles.progress}
            aria-label="Measuring"
            max={1}
            value={progress ?? 1}
            hidden={progress === undefined}
          />
          <span className={bar.grow} />
          <span className={bar.group}>
            <TroubleButton
              place={place}
              trouble="crashed"
              title="Crash the first machine on the path of the example query (the blue line)"
              onPlace={onPlace}
            >
              Crash a machine
            </TroubleButton>
            <TroubleButton
              place={place}
              trouble="wrecked"
              title="Point every finger to a random node. Successors stay correct."
              onPlace={onPlace}
            >
              Corrupt fingers
            </TroubleButton>
          </span>
        </>
      }
    >
      <div className={styles.part} data-measured={DESIGNS.every(isCurrent)}>
        <p className={styles.legend}>
          The blue line is the path of one query, from its start <Sign kind="from" /> to its key <Sign kind="key" />.
          Bars show each node’s share of all queries.
        </p>
        <div className={styles.figures}>
          {DESIGNS.map((one) => (
            <section
              key={one}
              className={`${styles.design} ${one === design ? styles.selected : ''}`}
              aria-label={TITLES[one]}
            >
              <h2>
                <button
                  type="button"
                  aria-pressed={one === design}
                  data-design={one}
                  onClick={() => onPlace({ ...place, design: one })}
                >
                  {TITLES[one]}
                </button>
              </h2>
              <DesignFigure measured={pairs[one]?.now} label={labelOf(one, 2 ** power, trouble)} />
            </section>
          ))}
        </div>
        <DesignTable pairs={pairs} selected={design} />
      </div>
    </PageFrame>
  )
}

/** @param pair the measurements for the current state, or undefined while they are running. */
function sentence(place: QueriesPlace, pair: Pair | undefined): Sentence {
  return pair ? queriesSentence(place, pair.now, pair.base) : say`Running queries to measure each design…`
}

function labelOf(design: QueriesPlace['design'], nodes: number, trouble: Trouble): string {
  const state = trouble === 'crashed' ? ', one machine crashed' : ''
  return `${TITLES[design]}, ${nodes} nodes${state}. Bars outside the ring show each node’s share of the queries.`
}

/** Sets the number of nodes to a power of two. */
function Nodes({ power, onPower }: { power: number; onPower(power: number): void }) {
  return (
    <label className={bar.field}>
      Nodes
      <input
        type="range"
        data-own-keys
        min={POWERS.min}
        max={POWERS.max}
        value={power}
        aria-valuetext={`${2 ** power} nodes`}
        onChange={({ target }) => onPower(Number(target.value))}
      />
      <output className={styles.nodes}>{(2 ** power).toLocaleString('en')}</output>
    </label>
  )
}

/** Toggles a fault. */
function TroubleButton({
  place,
  trouble,
  title,
  onPlace,
  children,
}: {
  place: QueriesPlace
  trouble: Exclude<Trouble, 'none'>
  title: string
  onPlace(place: QueriesPlace): void
  children: string
}) {
  const on = place.trouble === trouble
  return (
    <Button
      weight={on ? 'solid' : 'plain'}
      aria-pressed={on}
      title={title}
      onClick={() =>
        onPlace({
          ...place,
          design: !on && trouble === 'wrecked' ? 'fingers' : place.design,
          trouble: on ? 'none' : trouble,
        })
      }
    >
      {children}
    </Button>
  )
}
