/**
 * The Lua code that sets up the environment of scripts. All servers share one interpreter, so
 * scripts must not be able to change it: every table that they can reach is wrapped in a read-only
 * proxy.
 *
 * The chunk receives the table of host functions. It returns the proxy that scripts see as `_G`,
 * the real table of globals, and an error handler that turns any error into a table with its
 * location.
 */
export const prelude = `
local host = ...
local behind = setmetatable({}, {__mode = 'k'})
local message = 'Attempt to modify a readonly table'
local error, rawset, rawget, setmetatable, type = error, rawset, rawget, setmetatable, type
local getinfo, loadstring, tostring = debug.getinfo, loadstring, tostring

local function guard(contents)
  local front = {}
  behind[front] = contents
  return setmetatable(front, {
    __index = contents,
    __newindex = function() error(message, 2) end,
    __metatable = false,
  })
end

for name, value in pairs(host.math) do math[name] = value end
for _, name in ipairs({'math', 'string', 'table', 'coroutine'}) do _G[name] = guard(_G[name]) end
for _, name in ipairs({'redis', 'cjson', 'cmsgpack', 'struct', 'bit'}) do
  _G[name] = guard(host[name])
end
getmetatable('').__metatable = guard({__index = string})

for _, name in ipairs({
  'debug', 'os', 'io', 'package', 'require', 'module', 'dofile', 'loadfile', 'newproxy', 'print',
  'getfenv', 'setfenv',
}) do _G[name] = nil end

function _G.rawset(into, key, value)
  if behind[into] then error(message, 2) end
  return rawset(into, key, value)
end
function _G.rawget(from, key) return rawget(behind[from] or from, key) end
function _G.loadstring(text, name)
  if type(text) == 'string' and text:sub(1, 1) == '\\27' then
    return nil, 'attempt to load chunk with wrong mode'
  end
  return loadstring(text, name)
end
function _G.load(read, name)
  local text = ''
  repeat
    local part = read()
    text = text .. (part or '')
  until part == nil or part == ''
  return _G.loadstring(text, name or '=(load)')
end
-- Memory use depends on other scripts, so it is hidden.
function _G.collectgarbage(what) return 0 end
function _G.gcinfo() return 0, 0 end

local globals = _G
local seen = guard(globals)
globals._G = seen
setmetatable(globals, {__index = function(_, name)
  error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
end})

local function locate(reason)
  -- The nearest place in the script: neither in the host nor in this prelude.
  local level, place = 1, nil
  repeat
    level = level + 1
    place = getinfo(level, 'Sl')
  until not place or (place.what ~= 'C' and place.source ~= '=prelude')
  if type(reason) ~= 'table' then reason = {err = 'ERR ' .. tostring(reason)} end
  if place then
    rawset(reason, 'source', place.source)
    rawset(reason, 'line', place.currentline)
  end
  return reason
end

return seen, globals, locate
`;
