/**
 * Builds bcryptprimitives.dll, which Wine 8 lacks. Programs in Go and Rust, such as esbuild, import
 * its function `ProcessPrng`. This library has no code: its one export forwards to the function of
 * advapi32 that does the same. The offsets are those of Microsoft's PE format.
 */

const fileAlignment = 0x200;
const sectionAddress = 0x1000;

export function randomLibrary(): Buffer {
  return Buffer.concat([headers(), exportSection()]);
}

function headers(): Buffer {
  const bytes = Buffer.alloc(fileAlignment);
  const signature = 0x40;
  const file = signature + 4;
  const optional = file + 20;
  const section = optional + 240;
  bytes.write('MZ');
  bytes.writeUInt32LE(signature, 0x3c);
  bytes.write('PE', signature);
  bytes.write('.rdata', section);
  const shortFields = {
    machine: [file, 0x8664],
    sections: [file + 2, 1],
    optionalHeaderSize: [file + 16, section - optional],
    isLibrary: [file + 18, 0x2022],
    is64Bit: [optional, 0x20b],
    subsystemVersion: [optional + 48, 6],
    subsystem: [optional + 68, 3],
    isRelocatable: [optional + 70, 0x160],
  } as const;
  const longFields = {
    imageBase: [optional + 24, 0x1000_0000],
    sectionAlignment: [optional + 32, sectionAddress],
    fileAlignment: [optional + 36, fileAlignment],
    imageSize: [optional + 56, 2 * sectionAddress],
    headersSize: [optional + 60, fileAlignment],
    directories: [optional + 108, 16],
    exportsAddress: [optional + 112, sectionAddress],
    exportsSize: [optional + 116, fileAlignment],
    sectionSize: [section + 8, fileAlignment],
    sectionAddress: [section + 12, sectionAddress],
    sectionSizeInFile: [section + 16, fileAlignment],
    sectionPosition: [section + 20, fileAlignment],
    isReadableData: [section + 36, 0x4000_0040],
  } as const;
  for (const [at, value] of Object.values(shortFields)) bytes.writeUInt16LE(value, at);
  for (const [at, value] of Object.values(longFields)) bytes.writeUInt32LE(value, at);
  return bytes;
}

/** An export whose address lies inside this section is the name of the function to forward to. */
function exportSection(): Buffer {
  const bytes = Buffer.alloc(fileAlignment);
  const addressOf = (text: string, at: number): number => {
    bytes.write(text, at);
    return sectionAddress + at;
  };
  const functions = 40;
  const names = functions + 4;
  const ordinals = names + 4;
  const fields = {
    libraryName: [12, addressOf('bcryptprimitives.dll', 64)],
    firstOrdinal: [16, 1],
    functionCount: [20, 1],
    nameCount: [24, 1],
    functionTable: [28, sectionAddress + functions],
    nameTable: [32, sectionAddress + names],
    ordinalTable: [36, sectionAddress + ordinals],
    onlyFunction: [functions, addressOf('advapi32.SystemFunction036', 128)],
    onlyName: [names, addressOf('ProcessPrng', 192)],
  } as const;
  for (const [at, value] of Object.values(fields)) bytes.writeUInt32LE(value, at);
  return bytes;
}
