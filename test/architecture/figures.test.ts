/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { buildChordScene } from '../../src/labs/chord/scene.ts'
import { buildCustomProtocolScene } from '../../src/labs/custom/scene.ts'
import { buildHdfsScene } from '../../src/labs/hdfs/scene.ts'
import { buildJobScene } from '../../src/labs/mapreduce/scene.ts'
import { buildMesosScene } from '../../src/labs/mesos/scene.ts'
import { buildOverlayScene } from '../../src/labs/overlays/scene.ts'
import { buildQuorumScene } from '../../src/labs/quorum/scene.ts'
import { buildRaftScene } from '../../src/labs/raft/scene.ts'
import { findLabById } from '../../src/labs/registry.ts'
import { buildSparkScene } from '../../src/labs/spark/scene.ts'
import { buildStackScene } from '../../src/labs/stack/scene.ts'
import { buildThreadsScene } from '../../src/labs/threads/scene.ts'
import { buildWebTiersScene } from '../../src/labs/tiers/scene.ts'
import { findSubjectsOfHeadline } from '../../src/narration/story/subjectsOfHeadline.ts'
import { sampleOf } from '../support/inputCount.ts'
import { LECTURE_AND_CHAPTER_IDS, publicLecture } from '../support/lectures.ts'
import { publicScenario, publicScenarioNames } from '../support/scenarios.ts'
import { formatScene, listSceneInputs } from '../support/scenes.ts'
import { listSourceFiles, readAllSources } from './sources.ts'

const labFiles = listSourceFiles().filter((path) => /^src\/labs\/.*\.(tsx?|css)$/.test(path))

const findLines = (files: string[], pattern: RegExp) =>
  files.flatMap((path) =>
    readFileSync(path, 'utf8')
      .replace(/\/\*.*?\*\/|^\s*\/\/[^\n]*/gms, '')
      .split('\n')
      .filter((line) => pattern.test(line))
      .map((line) => `${path}: ${line.trim()}`),
  )

describe('the page owns the modes', () => {
  test.each([
    ['presenter mode', /[pP]resenting|presenterZoom|FigureZoomContext|data-mode|data-projected/],
    ['self-study mode', /[sS]tudying|useCurrentLectureStopStore|data-guided|data-controls-hidden/],
    ['an embed', /store\/embedded|data-embed/],
    ['a comparison', /ComparedRunLetterContext/],
    ['the window, in a script', /useMediaQuery|matchMedia|BREAKPOINTS|window\.inner/],
  ])('no lab can test for %s', (_mode, pattern) => {
    expect(findLines(labFiles, pattern)).toEqual([])
  })

  test('no style sheet of a figure tests the size of the window', () => {
    const figures = labFiles.filter((path) => /^src\/labs\/(?!experiments)\w+\/(components|diagrams)\//.test(path))
    expect(findLines(figures, /@media.*\(--/)).toEqual([])
  })
})

const SCENE_BUILDERS = {
  chord: buildChordScene,
  custom: buildCustomProtocolScene,
  hdfs: buildHdfsScene,
  mapreduce: buildJobScene,
  mesos: buildMesosScene,
  overlays: buildOverlayScene,
  quorum: buildQuorumScene,
  raft: buildRaftScene,
  spark: buildSparkScene,
  stack: buildStackScene,
  threads: buildThreadsScene,
  tiers: buildWebTiersScene,
}

describe('a scene is data', () => {
  const sceneFiles = labFiles.filter((path) => /^src\/labs\/\w+\/scene\.ts$/.test(path))

  test('every lab with a scene is tested here', () => {
    expect(sceneFiles.map((path) => path.split('/')[2])).toEqual(Object.keys(SCENE_BUILDERS))
  })

  test('a scene function runs no React and no store, not even indirectly', () => {
    const imports = new Map(readAllSources().map(({ path, imports }) => [path, imports]))
    const reached = new Set(sceneFiles)
    const impure = []
    for (const file of reached)
      for (const { to, typeOnly } of imports.get(file) ?? []) {
        if (typeOnly) continue
        if (/^(react|zustand|src\/store\/)/.test(to)) impure.push(`${file} imports ${to}`)
        else reached.add(to)
      }
    expect(impure).toEqual([])
  })
})

describe('figures never read English', () => {
  test('no lab reads the headline of a key step', () => {
    expect(findLines(labFiles, /\.claim\b|\(\{[^}]*\bclaim\b|definition\.label|milestone\??\.label/)).toEqual([])
  })

  const lessons = publicScenarioNames.map(publicScenario).filter(({ beats }) => beats)

  test('no built-in key step leaves its subjects to be guessed from its headline', async () => {
    const lectures = await Promise.all(LECTURE_AND_CHAPTER_IDS.map(publicLecture))
    const stops = lectures.flatMap(({ sections }) => sections.flatMap(({ stops }) => stops))
    const labOf = (scenario) => (typeof scenario === 'string' ? publicScenario(scenario) : scenario)?.lab
    const guessed = [...lessons, ...stops.map(({ scenario, beats }) => ({ lab: labOf(scenario), beats }))].flatMap(
      ({ lab, beats }) => beats.filter(({ claim, subjects }) => !subjects && findSubjectsOfHeadline(lab, claim)),
    )
    expect(guessed.map(({ claim }) => claim)).toEqual([])
  })

  /** Larger runs take seconds each, and have the same kinds of key steps. */
  const isSmall = ({ config }) =>
    JSON.stringify(config).length < 2000 && !/"(count|nodes|agents|workers)":\d{2}/.test(JSON.stringify(config))

  test.each(sampleOf(lessons.filter(isSmall)))('the scenes of “$title” survive a rewording', async (scenario) => {
    const toggles = (await findLabById(scenario.lab).load()).listToggles?.(scenario) ?? []
    const isHdfs = toggles.some(({ name }) => name === 'namenode')
    const build = SCENE_BUILDERS[isHdfs ? 'hdfs' : scenario.lab]
    const listScenes = (shown) => listSceneInputs(shown, toggles).map((input) => formatScene(build(input)))
    const reworded = scenario.beats.map((keyStep) => ({ ...keyStep, claim: 'Anderer Text.', label: 'Anders' }))
    expect(listScenes({ ...scenario, beats: reworded })).toEqual(listScenes(scenario))
  })
})
