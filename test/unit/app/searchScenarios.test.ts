import { describe, expect, test } from 'vitest'
import { listCommands } from '../../../src/app/commands/listCommands.ts'
import { searchCommands } from '../../../src/app/commands/searchCommands.ts'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { removeAccents } from '../../reword/removeAccents.ts'

const labs = await loadLabsWithContents(LABS)

describe('the built-in scenarios', () => {
  // The queries are standard terms. They must find the scenario even if its title changes.
  test.each([
    ['vector', 'scenarios', 'quorum-siblings'],
    ['sloppy', 'scenarios', 'quorum-sloppy'],
    ['hint', 'scenarios', 'quorum-sloppy'],
    ['read repair', 'scenarios', 'quorum-read-repair'],
    ['CAP', 'scenarios', 'quorum-cap-stock'],
    ['Merkle', 'scenarios', 'quorum-merkle'],
    ['history', 'scenarios', 'quorum-new-then-old'],
    ['linear', 'scenarios', 'quorum-write-back'],
    ['straggler', 'scenarios', 'mapreduce-slow-worker'],
    ['challenges', 'challenges', 'chord-challenge-no-ring'],
    ['challenge', 'challenges', 'mesos-challenge-starve'],
    ['new scenario', 'scenarios', 'mesos'],
    ['HDFS', 'topics', 'hdfs'],
    ['slide 20', 'lectures', 'chord-join-50'],
    ['slide 30', 'lectures', 'chord-half-fails'],
    ['finger', 'lectures', 'chord-fingers-80'],
  ])('the palette finds "%s"', (query, group, name) => {
    const commands = listCommands(labs).map((command) => ({
      ...command,
      title: removeAccents(command.title),
      keywords: removeAccents(command.keywords ?? ''),
    }))
    const found = searchCommands(commands, query).filter((command) => command.group === group)
    expect(found.map(({ id }) => id)).toContainEqual(expect.stringMatching(`-${name}$`))
  })
})
