#!/usr/bin/env escript
%% Sets the deprecation phase of transient non-exclusive queues back to upstream's, in the module
%% attribute that declares it. The configuration can still permit them, as with the official image.
main(_) ->
    [File] = filelib:wildcard("/usr/lib/rabbitmq/lib/*/plugins/rabbit-*/ebin/rabbit_amqqueue.beam"),
    {ok, _, Chunks} = beam_lib:all_chunks(File),
    Attributes = binary_to_term(proplists:get_value("Attr", Chunks)),
    Restored = [restore(Attribute) || Attribute <- Attributes],
    [_] = [Feature || {rabbit_deprecated_feature, [{transient_nonexcl_queues, _} = Feature]} <- Restored],
    {ok, Module} = beam_lib:build_module(lists:keyreplace("Attr", 1, Chunks, {"Attr", term_to_binary(Restored)})),
    ok = file:write_file(File, Module).

restore({rabbit_deprecated_feature, [{transient_nonexcl_queues, Properties}]}) ->
    io:format("images: Debian's RabbitMQ has transient_nonexcl_queues ~p~n", [maps:get(deprecation_phase, Properties)]),
    {rabbit_deprecated_feature, [{transient_nonexcl_queues, Properties#{deprecation_phase := denied_by_default}}]};
restore(Other) ->
    Other.
