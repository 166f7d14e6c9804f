import { type ReactNode, useState } from 'react'
import { valueAtStatePath } from '../../engine/causes/reads.ts'
import { frameCaption } from '../../scene/caption.ts'
import { formatFieldPath } from '../../scene/fieldNames.ts'
import { listMentions } from '../../scene/mention.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { findChangedStatePaths, formatShortValue } from '../../scene/why/values.ts'
import type { OpenRun } from '../../store/opened.ts'
import { useView } from '../../store/view.ts'
import { askWhy } from '../../store/why.ts'
import { Button } from '../Button.tsx'
import { askAbout } from './askAbout.ts'
import { useExplaining } from './explaining.ts'
import styles from './Why.module.css'

const AT_A_TIME = 16

/**
 * Lists the values that the user can ask about. It also gives keyboard access to the items that the narration mentions.
 */
export function Values({ opened }: { opened: OpenRun }) {
  const { frame, protocol } = opened
  const { wordTracing } = useExplaining()
  const selected = useView((view) => view.selected)
  const node = (selected !== undefined && frame.status(selected) ? selected : frame.last?.node) ?? undefined
  const follow = (word: string) => {
    useView.getState().followWord(word)
    askWhy({ word })
  }
  return (
    <>
      <Choices title="Mentioned in this step">
        {listMentions(frameCaption(frame, protocol, '')).map((mention, i) => (
          <Button
            key={i}
            data-mention={mention.kind}
            data-text={mention.text}
            onClick={() => askAbout(mention, opened)}
          >
            {mention.text}
          </Button>
        ))}
      </Choices>
      <Choices title="Words in the input">
        {(wordTracing?.listWords(opened) ?? []).map((word) => (
          <Button key={word} onClick={() => follow(word)}>
            {word}
          </Button>
        ))}
      </Choices>
      {node !== undefined && (
        <Choices title={`Values that have changed at ${formatNodeName(node)}`}>
          {findChangedStatePaths(frame, node).map((path, i) => (
            <Button key={i} onClick={() => askWhy({ value: { node, path } })}>
              {formatFieldPath(path, protocol.fieldLabels)}{' '}
              <b>{formatShortValue(valueAtStatePath(frame.state(node), path))}</b>
            </Button>
          ))}
        </Choices>
      )}
      <p className={styles.note}>
        Click a value to see which steps caused it. To list the values of another node, select that node in the figure.
      </p>
    </>
  )
}

function Choices({ title, children }: { title: string; children: readonly ReactNode[] }) {
  const [most, setMost] = useState(AT_A_TIME)
  if (children.length === 0) return null
  return (
    <>
      <h3>{title}</h3>
      <div className={styles.choices}>
        {children.slice(0, most)}
        {children.length > most && (
          <Button weight="quiet" onClick={() => setMost(2 * most)}>
            {children.length - most} more
          </Button>
        )}
      </div>
    </>
  )
}
