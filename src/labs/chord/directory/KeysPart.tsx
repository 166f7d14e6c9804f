import { type ReactNode, useMemo, useState } from 'react'
import { nodeByModuloHashing } from '../../../protocols/chord/directory.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { BeadRing } from './BeadRing.tsx'
import { KeysBar, wordsOf } from './KeysBar.tsx'
import styles from './KeysPart.module.css'
import { MovedCount } from './MovedCount.tsx'
import { MovesTable } from './MovesTable.tsx'
import { directoriesAt, keysOf, sentenceOf } from './moves.ts'
import { PageFrame, type Part } from './PageFrame.tsx'
import { type Change, isPossible, type KeysPlace, LECTURE_KEY, MAX_CHANGES, nodesAfter } from './place.ts'
import { StepRow } from './StepRow.tsx'
import { StrawmanFigure } from './StrawmanFigure.tsx'
import { useRowKeys } from './useRowKeys.ts'

/**
 * Compares modulo hashing with consistent hashing (CS162 slides 8 to 10) by showing which keys move when a node joins
 * or leaves.
 */
export function KeysPart({
  place: given,
  onPlace,
  onPart,
}: {
  place: KeysPlace
  onPlace(place: KeysPlace): void
  onPart(part: Part): void
}) {
  // Keys slide only on a step forward. All other changes appear instantly.
  const [inMotion, setInMotion] = useState(false)
  const [asTable, setAsTable] = useState(false)
  const place = useMemo(() => withStoredKey(given), [given])
  const { key, changes, cursor } = place
  const directories = useMemo(() => directoriesAt(place), [place])
  const { keys, after } = directories
  const counts = useMemo(() => [0, ...changes].map((_, cursor) => nodesAfter(changes, cursor).length), [changes])

  const go = (to: number) => {
    if (to < 0 || to > changes.length) return
    setInMotion(to === cursor + 1)
    onPlace({ ...place, cursor: to })
  }
  const change = (made: Change) => {
    if (cursor === MAX_CHANGES || !isPossible(after, made)) return
    setInMotion(true)
    onPlace({ ...place, changes: [...changes.slice(0, cursor), made], cursor: cursor + 1 })
  }
  const edit = (fields: Partial<KeysPlace>) => {
    setInMotion(false)
    onPlace({ ...place, ...fields })
  }
  useRowKeys(cursor, changes.length, go)

  const count = after.length
  const rule = (which: 'modulo' | 'hashing') => (
    <MovedCount moves={directories.change && directories[which]} keys={keys.length} rule={which} />
  )
  return (
    <PageFrame
      part="keys"
      onPart={onPart}
      sentence={sentenceOf(directories, key)}
      steps={
        <StepRow
          label="Changes"
          steps={[{ text: 'Start', words: 'Start' }, ...changes.map(wordsOf)]}
          current={cursor}
          onGo={go}
        />
      }
      bar={<KeysBar place={place} keys={keys} asTable={asTable} onChange={change} onEdit={edit} onTable={setAsTable} />}
    >
      <div className={`${styles.sides} ${asTable ? styles.asTable : ''}`}>
        <Side
          id="modulo"
          title="Modulo hashing"
          rule={`(key mod ${count}) + 1`}
          worked={`(${key} mod ${count}) + 1 = ${nodeByModuloHashing(key, count)}`}
          count={rule('modulo')}
          hidden={asTable}
        >
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: the bar under the figure chooses the key by keyboard */}
          {/* biome-ignore lint/a11y/noStaticElementInteractions: the same */}
          <div className={styles.clicks} onClick={({ target }) => choose(target as Element, edit)}>
            <StrawmanFigure directories={directories} counts={counts} selected={key} inMotion={inMotion} />
          </div>
        </Side>
        <Side
          id="hashing"
          title="Consistent hashing"
          rule="first node ≥ key"
          worked={`${key} → ${findKeyOwner(key, after)}`}
          count={rule('hashing')}
          hidden={asTable}
        >
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: the bar under the figure chooses the key by keyboard */}
          {/* biome-ignore lint/a11y/noStaticElementInteractions: the same */}
          <div className={styles.clicks} onClick={({ target }) => choose(target as Element, edit)}>
            <BeadRing directories={directories} selected={key} inMotion={inMotion} onChange={change} />
          </div>
        </Side>
        {asTable && (
          <div className={styles.table}>
            <MovesTable directories={directories} />
          </div>
        )}
      </div>
    </PageFrame>
  )
}

/** If the selected key is not stored, it cannot be drawn, so select the key from the slides instead. */
function withStoredKey(place: KeysPlace): KeysPlace {
  return keysOf(place.keys, place.seed).includes(place.key) ? place : { ...place, key: LECTURE_KEY }
}

function choose(target: Element, edit: (fields: { key: DhtId }) => void): void {
  const key = target.closest<SVGElement>('[data-key]')?.dataset.key
  if (key !== undefined) edit({ key: Number(key) })
}

/** One hashing scheme: its name, its rule applied to the selected key, the number of moved keys, and its figure. */
function Side({
  id,
  title,
  rule,
  worked,
  count,
  hidden,
  children,
}: {
  id: 'modulo' | 'hashing'
  title: string
  rule: string
  worked: string
  count: ReactNode
  hidden: boolean
  children: ReactNode
}) {
  return (
    <section className={styles.side} aria-label={title} data-rule={id}>
      <header>
        <h2>{title}</h2>
        <p className={styles.rule}>
          <code>{rule}</code>
          <code className={styles.worked}>{worked}</code>
        </p>
        {count}
      </header>
      {!hidden && <div className={styles.figure}>{children}</div>}
    </section>
  )
}
