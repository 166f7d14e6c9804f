import { useEffect, useState } from 'react'
import { loadBuiltInScenario } from '../../../store/builtIn.ts'
import { useNotices } from '../../../store/notices.ts'
import { SegmentedControl } from '../../../ui/Segments.tsx'
import { CalculatorPage } from '../../../ui/sheet/Sheet.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import { useStepKeys } from '../../../ui/useStepKeys.ts'
import type { PageProps } from '../../lab.ts'
import { formatPlace, LINES, PARTS, type Part, readAddress, readPlace } from './address.ts'
import styles from './Figure8.module.css'
import { Outcomes } from './Outcomes.tsx'
import { PanelFigure, PanelTable } from './Panels.tsx'
import { panelOf } from './picture.ts'
import { Rail } from './Rail.tsx'
import { FILES, type Stories, storiesOf } from './runs.ts'
import { sentenceOf } from './words.ts'

/** Figure 8 of the Raft paper, built from four runs: two endings, each with and without the current-term rule. */
export function Figure8Page({ urlState, saveUrlState }: PageProps) {
  const [place, change] = useUrlState(urlState, saveUrlState, readPlace, formatPlace)
  useUrlErrorNotice(urlState, readAddress)
  const goTo = (part: Part) => () => change((old) => ({ ...old, part }))
  const [back, forward] = [-1, 1].map((by) => PARTS[PARTS.indexOf(place.part) + by]).map((part) => part && goTo(part))
  useStepKeys({ back, forward, toStart: goTo('a'), toEnd: goTo('e') })
  const stories = useStories()
  if (stories === undefined) return null
  const story = stories[place.line]
  const panels = PARTS.map((part) => panelOf(story, part))
  const chosen = panelOf(story, place.part)
  const outcomes = <Outcomes stories={stories} place={place} />
  return (
    <CalculatorPage
      title="Figure 8 of the Raft paper"
      sentence={sentenceOf(story, chosen)}
      nodes={chosen.rows.map(({ name }) => name)}
      figure={() => (
        <div className={styles.room} data-flows>
          <div className={styles.figure}>
            {panels.map((panel) => (
              <PanelFigure
                key={panel.part}
                panel={panel}
                isChosen={panel.part === place.part}
                onChoose={goTo(panel.part)}
              />
            ))}
            {outcomes}
          </div>
          <p className={styles.legend}>
            Each box is a log entry and shows its term. A solid border means that the server considers the entry
            committed.
          </p>
        </div>
      )}
      table={
        <>
          <PanelTable panels={panels} />
          {outcomes}
        </>
      }
      tools={
        <div className={styles.switch}>
          Commit only current-term entries
          <SegmentedControl
            label="Current-term rule"
            options={LINES}
            value={place.line}
            onChange={(line) => change((old) => ({ ...old, line }))}
          />
        </div>
      }
      sidebar={<Rail story={story} part={place.part} />}
    />
  )
}

function useStories(): Stories | undefined {
  const [stories, setStories] = useState<Stories>()
  useEffect(() => {
    let isShown = true
    void Promise.all(FILES.map(loadBuiltInScenario)).then((files) => {
      if (!isShown) return
      const failed = files.find((file) => !file.ok)
      if (failed)
        useNotices
          .getState()
          .show({ kind: 'error', clearsOnNavigation: true, title: 'Figure 8 could not be loaded', lines: failed.lines })
      else setStories(storiesOf(files.flatMap((file) => (file.ok ? [file.scenario] : []))))
    })
    return () => {
      isShown = false
    }
  }, [])
  return stories
}
