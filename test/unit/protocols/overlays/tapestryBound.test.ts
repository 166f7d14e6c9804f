import { expect, test } from 'vitest'
import dhtPathLengthExperiment from '../../../../src/experiments/overlays/pathLength.ts'
import dhtTableSizeExperiment from '../../../../src/experiments/overlays/tableSize.ts'
import { defaultParameterValues } from '../../../../src/experiments/parameterValues.ts'
import { findPublishedValues } from '../../../../src/labs/experiments/model/publishedValues.ts'
import { overlayResult } from '../../../support/overlays.ts'

test('5 Tapestry nodes can need one hop for each of 4 digits, although log4 5 is below 2', () => {
  const nodes = ['1000', '0100', '0010', '0001', '0000'].map((digits) => Number.parseInt(digits, 4))
  const config = { overlay: 'tapestry', bits: 8, digitBits: 2, backups: 0, nodes }
  const { operations } = overlayResult(config, [{ do: 'lookup', from: nodes[0], key: 0 }])
  expect(operations).toMatchObject([{ path: nodes, hops: 4, ok: true }])
})

test.each([16, 4096])("Tapestry's published bounds follow from the namespace of 2^32, with %i nodes", (nodes) => {
  const published = (experiment, figure) =>
    findPublishedValues(experiment, { ...defaultParameterValues(experiment), nodes }, figure).map(({ value }) => value)
  expect(published(dhtPathLengthExperiment, 'tapestryHops')).toEqual([16])
  expect(published(dhtTableSizeExperiment, 'tapestryEntries')).toEqual([3 * 4 * 16])
  expect(published(dhtPathLengthExperiment, 'pastryHops')).toEqual([Math.log2(nodes) / 2])
})
