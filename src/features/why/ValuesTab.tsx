import { type ReactNode, useState } from 'react'
import { valueAtStatePath } from '../../engine/causes/readTracking.ts'
import { narrationForFrame } from '../../scene/caption.ts'
import { formatFieldPath } from '../../scene/fieldNames.ts'
import { listItemsMentionedInSentence } from '../../scene/mention.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useChosenNode, useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { showCausesOfMentionedItem } from './askWhyAbout.ts'
import { useLabContentForWhyPanel } from './labExplanations.ts'
import { findStatePathsChangedSinceStart, formatShortValue } from './stateValues.ts'
import styles from './WhyPanel.module.css'
import { openQuestionInWhyPanel } from './whyStore.ts'

const PAGE_SIZE = 16

/**
 * Lists the values that the user can ask "Why?" about. The items that the narration mentions appear here as buttons, so
 * that keyboard users can reach them.
 */
export function WhyPanelValuesTab({ opened }: { opened: LoadedRun }) {
  const { frame, protocol } = opened
  const { wordTracing } = useLabContentForWhyPanel()
  const selected = useChosenNode()
  const followWord = useView((view) => view.followWord)
  const node = (selected !== undefined && frame.status(selected) ? selected : frame.last?.node) ?? undefined
  const follow = (word: string) => {
    followWord(word)
    openQuestionInWhyPanel({ word })
  }
  return (
    <>
      <ButtonGroup title="Mentioned in this step">
        {listItemsMentionedInSentence(narrationForFrame(frame, protocol, '')).map((mention, i) => (
          <Button
            key={i}
            data-mention={mention.kind}
            data-text={mention.text}
            onClick={() => showCausesOfMentionedItem(mention, opened)}
          >
            {mention.text}
          </Button>
        ))}
      </ButtonGroup>
      <ButtonGroup title="Words in the input">
        {(wordTracing?.listWords(opened) ?? []).map((word) => (
          <Button key={word} onClick={() => follow(word)}>
            {word}
          </Button>
        ))}
      </ButtonGroup>
      {node !== undefined && (
        <ButtonGroup title={`Values that have changed at ${formatNodeName(node)}`}>
          {findStatePathsChangedSinceStart(frame, node).map((path, i) => (
            <Button key={i} onClick={() => openQuestionInWhyPanel({ value: { node, path } })}>
              {formatFieldPath(path, protocol.display?.fieldLabels)}{' '}
              <b>{formatShortValue(valueAtStatePath(frame.state(node), path))}</b>
            </Button>
          ))}
        </ButtonGroup>
      )}
      <p className={styles.note}>
        Click a value to see which steps caused it. To list the values of another node, select that node in the figure.
      </p>
    </>
  )
}

function ButtonGroup({ title, children }: { title: string; children: readonly ReactNode[] }) {
  const [limit, setLimit] = useState(PAGE_SIZE)
  if (children.length === 0) return null
  return (
    <>
      <h3>{title}</h3>
      <div className={styles.choices}>
        {children.slice(0, limit)}
        {children.length > limit && (
          <Button weight="quiet" onClick={() => setLimit(2 * limit)}>
            {children.length - limit} more
          </Button>
        )}
      </div>
    </>
  )
}
