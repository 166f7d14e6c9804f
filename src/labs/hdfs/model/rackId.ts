/** The ID under which the figure selects a rack. No node has a space in its name, so the IDs cannot collide. */
export const idOfRack = (rack: string): string => `rack ${rack}`
