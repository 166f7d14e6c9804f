import pane from '../../ui/Inspector.module.css'
import { InspectorField } from '../../ui/Inspector.tsx'
import { NodeChip } from '../../ui/NodeId.tsx'
import styles from './NameList.module.css'
import { useNames } from './names.ts'

/** Further names are listed only in the output of the command-line tool. */
const MOST = 200

/** Lists the identifier that each name hashes to, because the figure and narration use only identifiers. */
export function NameList() {
  const names = useNames()
  if (names.length === 0) return null
  return (
    <InspectorField
      title="Hashed names"
      name="names"
      hint="The nodes and keys that have names, with their identifiers. An identifier is the first bits of the SHA-1 hash of the name."
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reached by keyboard */}
      <ul tabIndex={0} className={styles.names} aria-label="Names">
        {names.slice(0, MOST).map(({ kind, name, identifier }) => (
          <li key={`${kind} ${name}`} data-named={`${kind} ${identifier}`}>
            <bdi>{name}</bdi>
            <span aria-hidden="true"> → </span>
            <span className="visually-hidden"> hashes to {kind} </span>
            {kind === 'node' ? <NodeChip address={identifier} /> : <span className={pane.key}>{identifier}</span>}
          </li>
        ))}
        {names.length > MOST && <li>and {names.length - MOST} more</li>}
      </ul>
    </InspectorField>
  )
}
