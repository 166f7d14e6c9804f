import { useMemo, useState } from 'react'
import {
  canApplyMembershipChange,
  DIRECTORY_PAGE_EXAMPLE_KEY,
  type KeyPlacementSectionState,
  MAX_MEMBERSHIP_CHANGES,
  nodesAfterJoinsAndLeaves,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import {
  compareHashingSchemes,
  generateExampleKeys,
  narrateHashingSchemeComparison,
} from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { nodeByModuloHashing } from '../../../../../protocols/chord/keyAssignment.ts'
import { type DhtId, findKeyOwner } from '../../../../../protocols/dht/identifiers.ts'
import { useScreenToggles } from '../../../../../ui/page/useScreenToggles.ts'
import type { KeyDirectoryPageSectionProps } from '../DirectoryPageLayout.tsx'
import { DirectoryPageLayout } from '../DirectoryPageLayout.tsx'
import { DirectoryPageStepBar } from '../DirectoryPageStepBar.tsx'
import { HashRingFigure } from './HashRingFigure.tsx'
import styles from './KeyPlacementSection.module.css'
import { KeyPlacementTables } from './KeyPlacementTables.tsx'
import { getMembershipChangeLabels, KeyPlacementToolbar, NodeIdForm } from './KeyPlacementToolbar.tsx'
import { ModuloHashingFigure } from './ModuloHashingFigure.tsx'
import { ModuloMovesFigure } from './ModuloMovesFigure.tsx'
import { MovedKeyCountMeter } from './MovedKeyCountMeter.tsx'

/**
 * Compares modulo hashing with consistent hashing (CS162 slides 8 to 10) by showing which keys move when a node joins
 * or leaves.
 */
export function KeyPlacementSection({
  state: given,
  onState,
  onPart,
}: KeyDirectoryPageSectionProps<KeyPlacementSectionState>) {
  // Whether keys slide to their new positions. They do so only on a step forward. All other changes appear instantly.
  const [inMotion, setInMotion] = useState(false)
  const [asTable, setAsTable] = useState(false)
  const state = useMemo(() => withStoredKey(given), [given])
  const { key, changes, cursor } = state
  const placement = useMemo(() => compareHashingSchemes(state), [state])
  const { keys, after } = placement
  const counts = useMemo(
    () => [0, ...changes].map((_, cursor) => nodesAfterJoinsAndLeaves(changes, cursor).length),
    [changes],
  )

  const goToStep = (to: number) => {
    setInMotion(to === cursor + 1)
    onState({ ...state, cursor: to })
  }
  const change = (membershipChange: RingMembershipChange) => {
    if (cursor === MAX_MEMBERSHIP_CHANGES || !canApplyMembershipChange(after, membershipChange)) return
    setInMotion(true)
    onState({ ...state, changes: [...changes.slice(0, cursor), membershipChange], cursor: cursor + 1 })
  }
  const edit = (fields: Partial<KeyPlacementSectionState>) => {
    setInMotion(false)
    onState({ ...state, ...fields })
  }

  // A lecture can introduce one design at a time, while the page normally compares them.
  const {
    modulo: hasModulo = true,
    ring: hasRing = true,
    rule: hasRule = true,
    load: showsLoad = false,
  } = useScreenToggles()
  const exampleKey = hasRule ? key : undefined
  const isAlone = !(hasModulo && hasRing) && !asTable
  const count = after.length
  const schemes = [
    {
      id: 'modulo',
      title: 'Modulo hashing',
      rule: `(key mod ${count}) + 1`,
      example: `(${key} mod ${count}) + 1 = ${nodeByModuloHashing(key, count)}`,
      figure: <ModuloHashingFigure placement={placement} counts={counts} selected={key} inMotion={inMotion} />,
    },
    {
      id: 'hashing',
      title: 'Consistent hashing',
      rule: 'first node ≥ key',
      example: `${key} → ${findKeyOwner(key, after)}`,
      figure: <HashRingFigure placement={placement} selected={key} inMotion={inMotion} onChange={change} />,
    },
  ] as const
  return (
    <DirectoryPageLayout
      part="keys"
      onPart={onPart}
      sentence={narrateHashingSchemeComparison(placement, key)}
      steps={
        <DirectoryPageStepBar
          label="Changes"
          steps={[{ text: 'Start', description: 'Start' }, ...changes.map(getMembershipChangeLabels)]}
          current={cursor}
          onGo={goToStep}
        />
      }
      bar={
        showsLoad ? (
          <NodeIdForm nodes={after} onChange={change} />
        ) : (
          <KeyPlacementToolbar
            state={state}
            keys={keys}
            asTable={asTable}
            onChange={change}
            onEdit={edit}
            onTable={setAsTable}
          />
        )
      }
    >
      {isAlone ? (
        <div className={styles.alone}>
          {hasRing ? (
            <HashRingFigure
              placement={placement}
              selected={exampleKey}
              inMotion={false}
              isAlone
              next={changes[cursor]}
              showsLoad={showsLoad}
              onChange={showsLoad ? change : undefined}
            />
          ) : (
            <ModuloMovesFigure
              keys={keys}
              counts={counts.slice(Math.max(0, cursor - 1)).slice(0, 2)}
              isApplied={cursor > 0}
              selected={exampleKey}
            />
          )}
        </div>
      ) : (
        <div className={`${styles.sides} ${asTable ? styles.asTable : ''}`}>
          {schemes.map(({ id, title, rule, example, figure }) => (
            <section key={id} className={styles.side} aria-label={title} data-rule={id}>
              <header>
                <h2>{title}</h2>
                <p className={styles.rule}>
                  <code>{rule}</code>
                  <code className={styles.worked}>{example}</code>
                </p>
                <MovedKeyCountMeter moves={placement.change && placement[id]} keys={keys.length} rule={id} />
              </header>
              {!asTable && (
                <div className={styles.figure}>
                  {/* biome-ignore lint/a11y/useKeyWithClickEvents: the bar under the figure chooses the key by keyboard */}
                  {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users choose the key in the bar */}
                  <div className={styles.clicks} onClick={({ target }) => selectClickedKey(target as Element, edit)}>
                    {figure}
                  </div>
                </div>
              )}
            </section>
          ))}
          {asTable && (
            <div className={styles.table}>
              <KeyPlacementTables placement={placement} />
            </div>
          )}
        </div>
      )}
    </DirectoryPageLayout>
  )
}

/**
 * Changing the seed or the number of keys can remove the selected key. In that case, select the example key from the
 * slides, which always exists.
 */
function withStoredKey(state: KeyPlacementSectionState): KeyPlacementSectionState {
  return generateExampleKeys(state.keys, state.seed).includes(state.key)
    ? state
    : { ...state, key: DIRECTORY_PAGE_EXAMPLE_KEY }
}

function selectClickedKey(target: Element, edit: (fields: { key: DhtId }) => void): void {
  const key = target.closest<SVGElement>('[data-key]')?.dataset.key
  if (key !== undefined) edit({ key: Number(key) })
}
